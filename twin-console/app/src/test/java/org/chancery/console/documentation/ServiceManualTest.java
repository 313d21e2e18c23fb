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
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.printing.FontSet;
import org.chancery.processes.ShippedPacks;
import org.chancery.rules.TestCalendar;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;

/** The generated manuals are saved in {@code target/documentation} for inspection. */
class ServiceManualTest {

    private static final MessageBundles TEXTS = new MessageBundles(List.of("org.chancery.console.messages"));
    private static final ModelFiles REGISTRATION =
            ModelFiles.read(ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, TestCalendar.legalClock())
                    .resources());
    private static final ModelRevisionRef VERSION = new ModelRevisionRef.DeployedVersion("est", 3);
    private static final ModelRevisionRef DRAFT = new ModelRevisionRef.DraftRevision("d1", 12);

    @Test
    void stepsAreDescribedInFlowOrderWithAllDetails() throws IOException {
        String html = manual(VERSION, REGISTRATION, MessageBundles.ENGLISH).toHtml();
        Files.writeString(outputFile("est-en.html"), html);
        Document page = Jsoup.parse(html);

        assertThat(page.select("#steps .name").eachText())
                .startsWith("Application submitted")
                .containsSubsequence("Send the correction notice", "Accepted", "Bank account booking");
        assertThat(page.select("#steps tr:contains(Art 19)").text())
                .contains("Market Regulation (registrar)", "Form: F", "Target: 8 h", "Due: the promised limit");
        assertThat(page.select("#steps").text()).contains("(if outcome = \"supplement\")", "May be cut short by");
        assertThat(page.select("#law tr").eachText())
                .anyMatch(row -> row.matches("Social Insurance Law, Art 57 \\d+.*"));
        assertThat(page.select("#decisions").text()).contains("The first matching row", "Complete and in due form");
        assertThat(page.select("#forms tr:contains(Agent’s identity number)").text())
                .contains("Required", "GB 11643", "Personal, encrypted");
        assertThat(page.select("a").eachAttr("href")).allMatch(link -> page.getElementById(link.substring(1)) != null);
        assertThat(page.text()).contains(REGISTRATION.hash()).doesNotContain("documentation.", "DRAFT");
    }

    @Test
    void wideDiagramComesWholeAndInPartsThatCanBeReadAndLeaveNoNameOut() {
        List<DiagramPage> sheets = manual(VERSION, REGISTRATION, MessageBundles.ENGLISH).diagramPages;
        List<DiagramPage> parts = sheets.stream()
                .filter(sheet -> sheet.title().startsWith("Diagram, enlarged: Start a business"))
                .toList();
        assertThat(sheets).extracting(DiagramPage::title).contains("Diagram: Check identities and particulars");

        assertThat(parts)
                .isNotEmpty()
                .allSatisfy(part -> assertThat(DiagramLabelLayout.FONT_SIZE
                                * DiagramPage.WIDTH
                                / part.viewport().getWidth())
                        .isGreaterThan(6.4));
        assertThat(sheets.getFirst().primitives())
                .filteredOn(GraphicPrimitive.Label.class::isInstance)
                .allMatch(
                        name -> parts.stream().anyMatch(part -> part.viewport().contains(name.bounds())));
    }

    @Test
    void everyPageOfThePdfHasVersionAndHashAndADraftSaysThatItIsOne() throws IOException {
        List<String> english = pages(manual(VERSION, REGISTRATION, MessageBundles.ENGLISH), "est-en.pdf");
        assertThat(english)
                .hasSizeGreaterThan(10)
                .allSatisfy(page -> assertThat(page)
                        .contains("Service est, version 3", REGISTRATION.hash())
                        .doesNotContain(String.valueOf(ManualPdfRenderer.MISSING_GLYPH)));
        assertThat(english.get(1)).contains("Diagram: Start a business");

        List<String> chinese = pages(manual(DRAFT, REGISTRATION, MessageBundles.CHINESE), "est-zh.pdf");
        assertThat(chinese)
                .allSatisfy(page -> assertThat(page)
                        .contains("草案，尚未生效", REGISTRATION.hash())
                        .doesNotContain(String.valueOf(ManualPdfRenderer.MISSING_GLYPH)));
        assertThat(chinese.getFirst()).contains("《市场主体登记管理条例》第十九条");
    }

    @Test
    void modelTextIsEscapedAndNothingIsFetched() throws IOException {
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
        ServiceManual manual = manual(new ModelRevisionRef.DeployedVersion(attack, 1), files, MessageBundles.ENGLISH);

        Document page = Jsoup.parse(manual.toHtml());
        assertThat(page.select("script, img, link, [src]")).isEmpty();
        assertThat(page.select("#steps .name").text()).startsWith(attack);
        assertThat(page.text() + pages(manual, "hostile.pdf"))
                .contains("a step that does not exist", "This form cannot be read")
                .doesNotContain("root:");
    }

    @Test
    void deepModelIsDocumentedAndOversizedModelIsRejected() {
        String deep = "<process id='p'>" + "<subProcess>".repeat(2500);
        assertThat(manual(DRAFT, ModelFiles.of(Map.of("a.bpmn", deep)), MessageBundles.ENGLISH)
                        .document
                        .select("#steps .name"))
                .hasSizeGreaterThan(400);
        String huge = "<process id='p'>" + "<task/>".repeat(20_000);
        assertThatThrownBy(() -> manual(DRAFT, ModelFiles.of(Map.of("a.bpmn", huge)), MessageBundles.ENGLISH))
                .hasMessageEndingWith("TOO_LARGE");
    }

    private static ServiceManual manual(ModelRevisionRef revision, ModelFiles files, Locale locale) {
        String service = revision instanceof ModelRevisionRef.DeployedVersion version ? version.service() : "est";
        return new ServiceManual(service, revision, files, ManualMessages.of(TEXTS, locale, "est", files));
    }

    private static List<String> pages(ServiceManual manual, String name) throws IOException {
        byte[] pdf = ManualPdfRenderer.render(manual, FontSet.BUNDLED);
        Files.write(outputFile(name), pdf);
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

    private static Path outputFile(String name) throws IOException {
        return Files.createDirectories(Path.of("target", "documentation")).resolve(name);
    }
}
