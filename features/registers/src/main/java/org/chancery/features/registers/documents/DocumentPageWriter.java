package org.chancery.features.registers.documents;

import io.nayuki.qrcodegen.QrCode;
import java.util.function.Function;
import org.chancery.features.registers.IssuedDocumentService.Field;
import org.chancery.features.registers.IssuedDocumentService.Validity;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Lays out a document for A4 paper, in Chinese and English. A pack supplies only text, never markup. */
record DocumentPageWriter(DocumentWording chinese, DocumentWording english) {

    private static final int MODULE_PIXELS = 3;

    private static final String STYLE = """
            @page { size: A4; margin: 20mm 22mm; }
            body { font: 11pt/1.5 'Liberation Sans', 'Noto Sans CJK SC'; color: #111; word-wrap: break-word; }
            header { border-bottom: 2px solid #111; padding-bottom: 2mm; margin-bottom: 6mm; font-size: 9.5pt; }
            h1 { font-size: 24pt; line-height: 1.3; font-weight: normal; margin: 0 0 3mm; }
            .second { color: #444; font-size: 85%; }
            .warning { border: 2px solid #a00; color: #a00; padding: 3mm; text-align: center; }
            table { width: 100%; border-collapse: collapse; table-layout: fixed; margin: 4mm 0 0; }
            th, td { border-bottom: 1px solid #bbb; padding: 2mm; text-align: left; vertical-align: top;
              font-weight: normal; white-space: pre-line; }
            th { width: 36%; }
            .url { clear: both; margin: 0; font-size: 8.5pt; }
            .qr { position: relative; float: right; margin: 0 0 4mm 8mm; }
            .qr div { position: absolute; background: #000; }""";

    /** @param url the public page that says whether the document is valid */
    Document write(String url) {
        Document page = Document.createShell("");
        page.selectFirst("html").attr("lang", "zh-CN");
        page.title(chinese.title() + " / " + english.title());
        page.head().appendElement("style").appendText(STYLE.replace('\n', ' '));
        Element body = page.body();
        Element header = body.appendElement("header");
        addQrCode(header.appendElement("div").addClass("qr"), url); // first, so that no text can push it to page 2
        addBoth(header.appendElement("h1"), DocumentWording::title);
        addBoth(header.appendElement("div"), words -> words.text("issued.scan"));
        header.appendElement("p")
                .addClass("url")
                .appendElement("a")
                .attr("href", url)
                .text(url);
        Validity validity = chinese.document().validity();
        if (validity != Validity.VALID && validity != Validity.NOT_YET_VALID) {
            addBoth(body.appendElement("div").addClass("warning"), words -> words.text("issued." + validity));
        }
        chinese.paragraphs().forEach(text -> body.appendElement("p").text(text));
        english.paragraphs()
                .forEach(text -> body.appendElement("p").addClass("second").text(text));
        Element table = body.appendElement("table");
        for (Field field : chinese.document().fields()) {
            addRow(table, words -> words.label(field), words -> words.value(field));
        }
        addRow(table, words -> words.text("issued.issuer"), DocumentWording::issuer);
        addRow(
                table,
                words -> words.text("issued.day"),
                words -> words.document().issuedOn().toString());
        return page;
    }

    private void addRow(
            Element table, Function<DocumentWording, String> label, Function<DocumentWording, String> value) {
        Element row = table.appendElement("tr");
        addBoth(row.appendElement("th"), label);
        addBoth(row.appendElement("td"), value);
    }

    /** Adds the Chinese text, and below it the English one if that differs. */
    private void addBoth(Element parent, Function<DocumentWording, String> text) {
        parent.appendElement("div").text(text.apply(chinese));
        if (!text.apply(english).equals(text.apply(chinese))) {
            parent.appendElement("div").addClass("second").text(text.apply(english));
        }
    }

    /** Draws each horizontal run of dark modules as a box, which stays sharp at any zoom. */
    private static void addQrCode(Element box, String text) {
        QrCode code = QrCode.encodeText(text, QrCode.Ecc.MEDIUM);
        box.attr("style", "width:%dpx;height:%1$dpx".formatted(code.size * MODULE_PIXELS));
        for (int y = 0; y < code.size; y++) {
            for (int x = 0; x < code.size; x++) {
                int first = x;
                while (code.getModule(x, y)) {
                    x++;
                }
                if (x > first) {
                    box.appendElement("div")
                            .attr(
                                    "style",
                                    "left:%dpx;top:%dpx;width:%dpx;height:%dpx"
                                            .formatted(
                                                    first * MODULE_PIXELS,
                                                    y * MODULE_PIXELS,
                                                    (x - first) * MODULE_PIXELS,
                                                    MODULE_PIXELS));
                }
            }
        }
    }
}
