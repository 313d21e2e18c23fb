package org.chancery.console.documentation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Edition;
import org.chancery.engine.ModelFiles;
import org.chancery.processes.est.EstService;
import org.chancery.rules.TestCalendar;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Tool;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;

/** The generated manuals are saved in {@code target/documentation} for inspection. */
class ManualTest {

    private static final Texts TEXTS = new Texts(List.of("org.chancery.console.messages"));
    private static final ModelFiles P01 =
            ModelFiles.read(EstService.bundle(TestCalendar.legalClock()).resources());
    private static final Edition VERSION = new Edition.Deployed("est", 3);
    private static final Edition DRAFT = new Edition.Drafted("d1", 12);

    @Test
    void eachStepIsToldAfterThoseThatLeadToItWithWhoFormTargetLawAndWhatFollows() throws IOException {
        String html = manual(VERSION, P01, Texts.ENGLISH).html();
        Files.writeString(kept("est-en.html"), html);
        Document page = Jsoup.parse(html);

        assertThat(page.select("#steps .name").eachText())
                .startsWith("Application submitted")
                .containsSubsequence("Ask once for what is missing", "Accepted", "Bank account booking");
        assertThat(page.select("#steps tr:contains(Art 19)").text())
                .contains("Market Regulation (registrar)", "Form: F", "Target: 8 h", "Due: the promised limit");
        assertThat(page.select("#steps").text()).contains("(if outcome = \"supplement\")", "May be cut short by");
        assertThat(page.select("#law tr").eachText())
                .anyMatch(row -> row.matches("Social Insurance Law, Art 57 \\d+.*"));
        assertThat(page.select("#decisions").text()).contains("The first matching row", "Complete and in due form");
        assertThat(page.select("#forms tr:contains(Identity number of the agent)")
                        .text())
                .contains("Required", "GB 11643", "Personal, encrypted");
        assertThat(page.select("a").eachAttr("href")).allMatch(link -> page.getElementById(link.substring(1)) != null);
        assertThat(page.text()).contains(P01.hash()).doesNotContain("documentation.", "DRAFT");
    }

    @Test
    void aWideDiagramComesWholeAndInPartsThatCanBeReadAndLeaveNoNameOut() {
        List<Sheet> sheets = manual(VERSION, P01, Texts.ENGLISH).sheets;
        List<Sheet> parts = sheets.subList(1, sheets.size());

        assertThat(parts)
                .isNotEmpty()
                .allSatisfy(part -> assertThat(
                                Lettering.SIZE * Sheet.WIDTH / part.view().getWidth())
                        .isGreaterThan(6.4));
        assertThat(sheets.getFirst().ink())
                .filteredOn(Ink.Label.class::isInstance)
                .allMatch(name -> parts.stream().anyMatch(part -> part.view().contains(name.bounds())));
    }

    @Test
    @Requires(Tool.CHINESE_FONT)
    void everyPageOfThePdfHasVersionAndHashAndADraftSaysThatItIsOne() throws IOException {
        List<String> english = pages(manual(VERSION, P01, Texts.ENGLISH), "est-en.pdf");
        assertThat(english)
                .hasSizeGreaterThan(10)
                .allSatisfy(page -> assertThat(page)
                        .contains("Service est, version 3", P01.hash())
                        .doesNotContain(String.valueOf(Pdf.MISSING)));
        assertThat(english.get(1)).contains("Diagram: Start a business");

        List<String> chinese = pages(manual(DRAFT, P01, Texts.CHINESE), "est-zh.pdf");
        assertThat(chinese)
                .allSatisfy(page ->
                        assertThat(page).contains("草案，尚未生效", P01.hash()).doesNotContain(String.valueOf(Pdf.MISSING)));
        assertThat(chinese.getFirst()).contains("《市场主体登记管理条例》第十九条");
    }

    @Test
    void withoutAFontForChineseThereIsNoPdfFullOfGaps() {
        assertThatThrownBy(() -> Pdf.of(manual(VERSION, P01, Texts.CHINESE), List.of(Path.of("pom.xml"))))
                .hasMessageEndingWith("NO_FONT");
    }

    @Test
    @Requires(Tool.CHINESE_FONT)
    void whatAModelSaysIsTextAndNothingIsFetched() throws IOException {
        String attack = "</style></svg><script>alert(1)</script><img src=\"file:///etc/passwd\">";
        String escaped = attack.replace("<", "&lt;").replace("\"", "&quot;");
        ModelFiles files = ModelFiles.of(Map.of(
                "est.bpmn",
                """
                <!DOCTYPE d [<!ENTITY secret SYSTEM "file:///etc/passwd">]>
                <definitions><process id="est" name="%1$s"><documentation>&secret;</documentation>
                  <task id="a" name="%1$s&#1;😀"/><sequenceFlow id="f" sourceRef="a" targetRef="a"/>
                  <sequenceFlow id="g" sourceRef="a" targetRef="gone"/></process>
                  <BPMNPlane bpmnElement="est"><BPMNShape bpmnElement="a">
                    <Bounds x="NaN" y="1e300" width="900000" height="-5"/></BPMNShape></BPMNPlane>
                </definitions>""".formatted(escaped),
                "a.form",
                "{\"components\":[7,{\"key\":\"k\",\"label\":{},\"values\":[null],\"validate\":{\"min\":[]}}]}",
                "b.form",
                "{",
                "c.dmn",
                "<",
                "est_en.properties",
                "title=\\u12"));
        Manual manual = manual(new Edition.Deployed(attack, 1), files, Texts.ENGLISH);

        Document page = Jsoup.parse(manual.html());
        assertThat(page.select("script, img, link, [src]")).isEmpty();
        assertThat(page.select("#steps .name").text()).startsWith(attack);
        assertThat(page.text() + pages(manual, "hostile.pdf"))
                .contains("a step that does not exist", "This form cannot be read")
                .doesNotContain("root:");
    }

    @Test
    void aModelOfAnyDepthIsToldAndOneOfAnySizeRefused() {
        String deep = "<process id='p'>" + "<subProcess>".repeat(2500);
        assertThat(manual(DRAFT, ModelFiles.of(Map.of("a.bpmn", deep)), Texts.ENGLISH)
                        .text
                        .select("#steps .name"))
                .hasSizeGreaterThan(400);
        String huge = "<process id='p'>" + "<task/>".repeat(20_000);
        assertThatThrownBy(() -> manual(DRAFT, ModelFiles.of(Map.of("a.bpmn", huge)), Texts.ENGLISH))
                .hasMessageEndingWith("TOO_LARGE");
    }

    private static Manual manual(Edition edition, ModelFiles files, Locale locale) {
        String service = edition instanceof Edition.Deployed version ? version.service() : "est";
        return new Manual(service, edition, files, Words.of(TEXTS, locale, "est", files));
    }

    private static List<String> pages(Manual manual, String name) throws IOException {
        byte[] pdf = Pdf.of(manual, Typefaces.USUAL);
        Files.write(kept(name), pdf);
        List<String> pages = new ArrayList<>();
        try (PDDocument document = Loader.loadPDF(pdf)) {
            for (int page = 1; page <= document.getNumberOfPages(); page++) {
                PDFTextStripper reader = new PDFTextStripper();
                reader.setStartPage(page);
                reader.setEndPage(page);
                pages.add(reader.getText(document));
            }
        }
        return pages;
    }

    private static Path kept(String name) throws IOException {
        return Files.createDirectories(Path.of("target", "documentation")).resolve(name);
    }
}
