package org.chancery.printing;

import io.nayuki.qrcodegen.QrCode;
import java.awt.Font;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.text.Bidi;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;

/**
 * Adds to a filled template what Chancery supplies: the base styles, the warning, the QR code, and room for the seal and
 * for each shaped word. Such room is a link, because the PDF then says where the layout has put it. One per page.
 */
final class PagePreparer {

    static final String SEAL_LINK = "chancery://seal";
    static final String WORD_LINK = "chancery://word/";

    private static final String BASE_STYLES = PageTemplate.readResource("base.css");
    private static final int QR_MODULE_PIXELS = 8;
    private static final Pattern NUMBER_OR_CHARACTER = Pattern.compile("(?s)\\p{Nd}++([-.,:/]\\p{Nd}++){0,9}|.");
    private static final String BRACKETS = "()[]{}<>（）《》«»";

    private final FontSet fonts;
    private final IntFunction<Font> shapingFonts;
    private final List<ShapedWord> words = new ArrayList<>();

    PagePreparer(FontSet fonts, IntFunction<Font> shapingFonts) {
        this.fonts = fonts;
        this.shapingFonts = shapingFonts;
    }

    /** Returns the word of a {@link #WORD_LINK}. */
    ShapedWord word(String link) {
        return words.get(Integer.parseInt(link.substring(WORD_LINK.length())));
    }

    /** @throws PrintException if no font has one of the page's characters */
    Document prepare(PrintJob job, byte[] sealPicture) throws IOException {
        Document page = Jsoup.parse(job.html());
        page.child(0).attr("lang", "zh-CN");
        page.select("title, meta").remove();
        page.title(job.title());
        page.head().prependElement("style").appendText(BASE_STYLES);
        if (!job.warning().isEmpty()) {
            page.body().prependElement("div").addClass("warning").text(job.warning());
        }
        if (job.specimen()) {
            page.body().prependElement("div").addClass("specimen").text("示例 SPECIMEN");
        }
        // The Chinese font's quotation marks are as wide as a character.
        page.select(".en")
                .textNodes()
                .forEach(text -> text.text(text.getWholeText().replaceAll("[‘’]", "'")));
        List<TextNode> texts = page.body().nodeStream(TextNode.class).toList();
        SortedSet<Integer> missing = new TreeSet<>(fonts.findMissing(job.sealName()));
        texts.forEach(text -> missing.addAll(fonts.findMissing(text.getWholeText())));
        if (!missing.isEmpty()) {
            throw new PrintException(PrintException.Reason.MISSING_CHARACTERS, FontSet.describe(missing));
        }
        texts.forEach(this::prepareText);
        if (job.qrCode().isEmpty()) {
            page.select(".qr").remove();
        } else {
            String code = toDataUrl(drawQrCode(job.qrCode()));
            page.select(".qr").forEach(box -> box.empty().appendElement("img").attr("src", code));
        }
        if (sealPicture.length > 0) {
            Element box = page.select(".seal").isEmpty()
                    ? page.body().appendElement("div").addClass("seal").attr("style", "margin-left: auto")
                    : page.select(".seal").getFirst();
            Element room = box.empty().appendElement("a").attr("href", SEAL_LINK);
            if (job.preview()) {
                room.appendElement("img").attr("src", toDataUrl(sealPicture));
            }
        }
        return page;
    }

    private void prepareText(TextNode node) {
        String text = node.getWholeText();
        if (!ShapedWord.PATTERN.matcher(text).find()) {
            node.text(fonts.replaceMissingSymbols(text));
            return;
        }
        Element replacement = new Element("span");
        for (String line : text.split("(?<=\n)")) {
            Bidi directions = new Bidi(line, Bidi.DIRECTION_LEFT_TO_RIGHT);
            for (int start = 0, end; start < line.length(); start = end) {
                boolean rightToLeft = directions.getLevelAt(start) > 0;
                end = start + 1;
                while (end < line.length() && directions.getLevelAt(end) > 0 == rightToLeft) {
                    end++;
                }
                // Boxes that float to the right run from right to left, and wrap in that order.
                appendRun(
                        rightToLeft ? replacement.appendElement("span").addClass("right-to-left") : replacement,
                        line.substring(start, end),
                        rightToLeft);
            }
        }
        node.replaceWith(replacement);
    }

    private void appendRun(Element parent, String text, boolean rightToLeft) {
        Matcher found = ShapedWord.PATTERN.matcher(text);
        int position = 0;
        while (found.find()) {
            appendPlain(parent, text.substring(position, found.start()), rightToLeft);
            int font = fonts.findFont(found.group());
            ShapedWord word = ShapedWord.of(found.group(), font, shapingFonts.apply(font));
            parent.appendElement("a")
                    .addClass("shaped")
                    .attr("href", WORD_LINK + words.size())
                    .attr("style", String.format(Locale.ROOT, "width: %.3fem", word.width() / ShapedWord.SIZE))
                    .appendElement("span")
                    .text("\u00A0"); // invisible, and gives the box its baseline
            words.add(word);
            position = found.end();
        }
        appendPlain(parent, text.substring(position), rightToLeft);
    }

    /** Within right-to-left text, a number keeps its order, and a bracket is mirrored. */
    private void appendPlain(Element parent, String text, boolean rightToLeft) {
        if (!rightToLeft) {
            parent.appendText(fonts.replaceMissingSymbols(text));
            return;
        }
        NUMBER_OR_CHARACTER.matcher(text).results().forEach(part -> {
            int bracket = part.group().length() == 1 ? BRACKETS.indexOf(part.group()) : -1;
            String shown = bracket < 0 ? part.group() : String.valueOf(BRACKETS.charAt(bracket ^ 1));
            parent.appendElement("span").text(fonts.replaceMissingSymbols(shown));
        });
    }

    private static byte[] drawQrCode(String text) throws IOException {
        QrCode code = QrCode.encodeText(text, QrCode.Ecc.MEDIUM);
        int size = (code.size + 4) * QR_MODULE_PIXELS; // with a white border, in case the page has a colour
        BufferedImage picture = new BufferedImage(size, size, BufferedImage.TYPE_BYTE_BINARY);
        for (int y = 0; y < size; y++) {
            for (int x = 0; x < size; x++) {
                picture.setRGB(
                        x, y, code.getModule(x / QR_MODULE_PIXELS - 2, y / QR_MODULE_PIXELS - 2) ? 0xFF000000 : -1);
            }
        }
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(picture, "png", png);
        return png.toByteArray();
    }

    private static String toDataUrl(byte[] png) {
        return "data:image/png;base64," + Base64.getEncoder().encodeToString(png);
    }
}
