package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.chancery.console.workbench.Bench;
import org.chancery.engine.Actor;
import org.chancery.engine.Drafts;
import org.chancery.engine.Edition;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Workbench;
import org.chancery.engine.Workplace;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.annotation.Bean;

/** Tests the draft editor screen with a process file, and prints the modeler's timings. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.INTEROP)
class ModelerIT {

    @TempDir
    static Path data;

    private static final AtomicBoolean NO_QUORUM = new AtomicBoolean();

    private static Office office;
    private static Drafts drafts;
    private static Actor analyst;

    private final Gallery gallery = new Gallery(Path.of("target", "screens"));
    private String draft;

    /** Rejects saves from the screens while {@link #NO_QUORUM} is set. */
    static class Outage {
        @Bean
        static BeanPostProcessor outage() {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    if (!(bean instanceof Bench b)) {
                        return bean;
                    }
                    Engine engine = refusing(Engine.class, b.engine());
                    return new Bench(engine, b.texts(), b.models(), b.refusals(), b.people(), b.time(), b.live());
                }
            };
        }

        private static <T> T refusing(Class<T> face, T real) {
            return face.cast(Proxy.newProxyInstance(
                    face.getClassLoader(), new Class<?>[] {face}, (self, method, given) -> {
                        if (method.getName().equals("save") && NO_QUORUM.get()) {
                            throw new EngineException.NoQuorum(null);
                        }
                        try {
                            Object answer = method.invoke(real, given);
                            Workplace.Front front = Outage::refusing;
                            return answer instanceof Workbench workbench ? workbench.behind(front) : answer;
                        } catch (InvocationTargetException thrown) {
                            throw thrown.getCause();
                        }
                    }));
        }
    }

    @BeforeAll
    static void open() {
        office = Office.with(Outage.class, data);
        Office.awaitRecording(office.part(Engine.class));
        drafts = office.part(Engine.class).workbench().drafts();
        analyst = FiledCase.actor(office, "analyst");
    }

    @AfterAll
    static void close() {
        office.close();
    }

    @AfterEach
    void nothingToMend() {
        office.leave();
        List<String> complaints = List.copyOf(office.complaints);
        office.complaints.clear();
        assertThat(gallery.findings()).isEmpty();
        assertThat(complaints).isEmpty();
    }

    @Test
    void anAnalystChangesAProcessAndLosesNothing() throws IOException {
        draft = drafts.begin(analyst, new Edition.Deployed("est", 1), "2027");
        Modeler modeler = new Modeler(office.person("analyst"));
        timed("P01 is interactive, nothing cached", () -> modeler.open(draft, "est.bpmn", "register"));
        lookingMakesNoRevision(modeler);
        aStepIsMovedRenamedAndGivenATarget(modeler);
        aStepFromATemplateIsCheckedAndCommentedOn(modeler);
        aSaveWithoutQuorumIsRepeated(modeler);
        aTakeOverLeavesWhatWasTyped(modeler);
        filesAreAddedAndRemoved(modeler);
        anAuditorOnlyReads();
    }

    private void lookingMakesNoRevision(Modeler modeler) {
        Page page = modeler.page();
        assertThat(page.locator(".bjs-powered-by")).isVisible();
        modeler.shape("issue").click();
        assertThat(modeler.property("implementationType").locator("option"))
                .hasText(new String[] {"（无）", "内置作业", "外部程序"});
        page.locator("[data-tool=simulate]").click();
        page.locator(".bts-context-pad[title=触发事件]").first().dispatchEvent("click");
        assertThat(page.locator(".bts-scopes .bts-scope")).hasCount(1);
        page.locator("[data-tool=simulate]").click();
        page.locator("[data-tab=timeline]").click();
        page.waitForURL(url -> url.contains("timeline"));
        assertThat(drafts.draft(analyst, draft).revision()).isEqualTo(1);
        timed("P01 is interactive again", () -> modeler.open(draft, "est.bpmn", "register"));
    }

    private void aStepIsMovedRenamedAndGivenATarget(Modeler modeler) {
        XmlFacts before = XmlFacts.of(saved("est.bpmn"));
        String english = saved("est_en.properties");
        modeler.drag("register", 0, -40);
        modeler.property("name").fill("登记复核");
        modeler.property("office-targetDuration").fill("PT4H");
        modeler.awaitState("saved");

        List<String> changed = before.differencesTo(XmlFacts.of(saved("est.bpmn")));
        assertThat(changed).anyMatch(line -> line.matches(".*BPMNShape#register.*Bounds\\[0] @y: .*"));
        assertThat(changed.stream().filter(line -> !line.contains("BPMNDiagram")))
                .satisfiesExactly(
                        line -> assertThat(line).endsWith("#register @name: 登记审核 → 登记复核"),
                        line -> assertThat(line).endsWith("@value: PT8H → PT4H"));
        assertThat(saved("est_zh_CN.properties")).contains("\nelement.register=登记复核\n");
        assertThat(saved("est_en.properties")).isEqualTo(english);
    }

    private void aStepFromATemplateIsCheckedAndCommentedOn(Modeler modeler) {
        Page page = modeler.page();
        modeler.addStep("notify");
        modeler.property("otherName").fill("Tell them");
        String step = modeler.property("id").inputValue();
        page.locator(".process-properties select:has([value=GRANTED])").selectOption("GRANTED");
        modeler.save();
        assertThat(saved("est.bpmn")).contains("\"${notify}\"", "name=\"status\" value=\"GRANTED\"");
        assertThat(saved("est_en.properties")).contains("element." + step + "=Tell them\n");

        page.locator(".process-properties select:has([value=GRANTED])").selectOption("");
        assertThat(page.locator(".process-marks[data-element=" + step + "] [data-kind=ERROR]"))
                .isVisible();
        page.locator("#edit-findings > summary").click();
        page.locator("#edit-comments > summary").click();
        page.locator("#comment-text").fill("<b>状态</b>未选");
        page.locator("#add-comment").click();
        assertThat(page.locator("#edit-comments li")).containsText("<b>状态</b>未选");
        assertThat(page.locator(".process-marks[data-element=" + step + "] [data-kind=COMMENT]"))
                .hasCount(1);
        gallery.look(page, "edit", "zh-CN");
        page.locator("#edit-comments .resolve").click();
        assertThat(page.locator(".process-marks [data-kind=COMMENT]")).hasCount(0);
        page.locator("#edit-findings > summary").click();
        page.locator("#edit-comments > summary").click();
    }

    private void aSaveWithoutQuorumIsRepeated(Modeler modeler) {
        NO_QUORUM.set(true);
        modeler.property("name").fill("告知");
        modeler.awaitState("unsaved");
        NO_QUORUM.set(false);
        drafts.name(analyst, drafts.draft(analyst, draft).last(), "anything that is recorded");
        modeler.awaitState("saved");
        assertThat(saved("est.bpmn")).contains("name=\"告知\"");
    }

    private void aTakeOverLeavesWhatWasTyped(Modeler modeler) throws IOException {
        Page page = modeler.page();
        NO_QUORUM.set(true);
        modeler.property("name").fill("再次告知");
        drafts.takeOver(FiledCase.actor(office, "admin"), draft);
        assertThat(page.locator("chancery-process-editor[data-read-only][data-ready]"))
                .isVisible();
        modeler.awaitState("unsaved");
        String noQuorum = page.locator(".edit-unsaved p").last().innerText();
        NO_QUORUM.set(false);
        page.locator("#save-again").click();
        assertThat(page.locator(".edit-unsaved p").last()).not().hasText(noQuorum);
        page.locator("[data-tab=timeline]").click();
        assertThat(page.locator(".edit-unsaved")).containsText("离开之前");
        assertThat(page.url()).contains("workbench/edit");
        gallery.look(page, "edit-unsaved", "zh-CN");
        Download file = page.waitForDownload(() -> page.getByText("下载 est.bpmn").click());
        assertThat(Files.readString(file.path())).contains("再次告知");
        assertThat(saved("est.bpmn")).doesNotContain("再次告知");

        page.locator(".draft-facts button").click();
        assertThat(page.locator("[data-tool=step]")).isVisible();
        page.locator("#save-again").click();
        modeler.awaitState("saved");
        assertThat(saved("est.bpmn")).contains("再次告知");
    }

    private void filesAreAddedAndRemoved(Modeler modeler) {
        Page page = modeler.page();
        modeler.property("name").fill("临走所写");
        page.locator("#edit-add > summary").click();
        page.locator("#new-kind").selectOption("PROCESS");
        page.locator("#new-name").fill("est-appeal");
        page.locator("#add-file").click();
        modeler.awaitFile("est-appeal.bpmn");
        assertThat(saved("est.bpmn")).contains("临走所写");
        aNewProcessGetsAClockAndADecision(modeler);
        page.locator("#edit-remove > summary").click();
        page.locator("#remove-file").click();
        modeler.awaitFile("est.bpmn");
        assertThat(saved("est-appeal.bpmn")).isNull();
    }

    private void aNewProcessGetsAClockAndADecision(Modeler modeler) {
        modeler.shape("est-appeal-begun").click();
        modeler.addStep("clock");
        modeler.property("office-office").selectOption("tax");
        modeler.addStep("decide");
        modeler.page()
                .locator(".process-properties select:has([value=est-invoice-quota])")
                .first()
                .selectOption("est-invoice-quota");
        modeler.save();
        assertThat(saved("est-appeal.bpmn"))
                .contains("name=\"office\" value=\"tax\"", "decisionRef=\"est-invoice-quota\"")
                .contains("decisionRefBinding=\"deployment\"", "historyTimeToLive=");
    }

    private void anAuditorOnlyReads() {
        Modeler reader = new Modeler(office.person("auditor", "en", ColorScheme.LIGHT, 1280, 800));
        reader.open(draft, "est.bpmn", "register");
        reader.awaitState("read-only");
        assertThat(reader.property("name")).hasValue("Examine the registration");
        assertThat(reader.property("name")).not().isEditable();
        int revision = drafts.draft(analyst, draft).revision();
        reader.page().evaluate("""
                document.querySelector('chancery-process-editor').$server
                  .changed(1, JSON.stringify({ content: 'forged' }))""");
        reader.awaitState("read-only");
        assertThat(drafts.draft(analyst, draft).revision()).isEqualTo(revision);
        gallery.look(reader.page(), "edit-reader", "en");
    }

    /**
     * With {@code -Dchancery.miwg=DIRECTORY}, also covers the reference models of the BPMN Model Interchange Working
     * Group: clone {@code https://github.com/bpmn-miwg/bpmn-miwg-test-suite} outside this tree and pass its
     * {@code Reference} directory.
     */
    @Test
    void aModelIsSavedAsItWasOpenedButForWhatWasChanged() throws IOException {
        Map<String, String> models = new TreeMap<>();
        for (String folder : List.of(
                "src/test/resources/modeler", "../process-models/src/main", System.getProperty("chancery.miwg", ""))) {
            models.putAll(folder.isEmpty() ? Map.of() : modelsIn(Path.of(folder)));
        }
        assertThat(models).containsKeys("foreign.bpmn", "est.bpmn");
        Map<String, String> files = new TreeMap<>(models);
        files.put("long.bpmn", LongProcess.of(500));
        files.put("torn.bpmn", "<definitions><process");
        draft = drafts.create(analyst, "foreign", "round trip", files);
        Modeler modeler = new Modeler(office.person("analyst"));
        modeler.open(draft, "foreign.bpmn", "");
        SoftAssertions softly = new SoftAssertions();
        models.forEach((file, xml) -> {
            XmlFacts before = XmlFacts.of(xml);
            List<String> differences = before.differencesTo(XmlFacts.of(savedOnceMore(modeler, file)));
            System.out.printf(
                    "round trip: %s, %d facts, %d differ%n",
                    file, before.facts().size(), differences.size());
            softly.assertThat(differences).as(file).singleElement().asString().matches(".* @exporter: .* → round trip");
        });
        softly.assertAll();
        Editing.open(modeler.page(), "torn.bpmn");
        assertThat(modeler.page().locator(".file-editor [role=alert]")).containsText("文件保持原样");

        timed("500 tasks and 499 flows are interactive", () -> modeler.open(draft, "long.bpmn", "t262"));
        timed("one of them is dragged", () -> modeler.drag("t262", 0, 40));
        timed("they are saved", modeler::save);
        assertThat(XmlFacts.of(files.get("long.bpmn")).differencesTo(XmlFacts.of(saved("long.bpmn"))))
                .isNotEmpty()
                .allMatch(line -> line.matches(".*#(t262-shape|f26[23]-edge).*"));
    }

    /** Makes a trivial change first, because an unchanged file is not written. */
    private String savedOnceMore(Modeler modeler, String file) {
        modeler.page().locator("#edit-file").selectOption(file);
        modeler.awaitFile(file);
        modeler.page().locator("chancery-process-editor").evaluate("""
                ({ modeler }) => modeler.get('modeling').updateModdleProperties(
                  modeler.get('canvas').getRootElement(), modeler.getDefinitions(), { exporter: 'round trip' })""");
        modeler.save();
        return saved(file);
    }

    /** Reads the models and converts them to UTF-8, as an import does. */
    private static Map<String, String> modelsIn(Path folder) throws IOException {
        Map<String, String> models = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file :
                    all.filter(path -> path.toString().endsWith(".bpmn")).toList()) {
                String latin = Files.readString(file, StandardCharsets.ISO_8859_1);
                boolean isLatin = latin.lines().findFirst().orElseThrow().contains("ISO-8859-1");
                String text = isLatin ? latin.replaceFirst("ISO-8859-1", "UTF-8") : Files.readString(file);
                models.put(file.getFileName().toString(), text.replaceFirst("^\uFEFF", ""));
            }
        }
        assertThat(models).as("models in " + folder).isNotEmpty();
        return models;
    }

    private String saved(String file) {
        return drafts.files(analyst, drafts.draft(analyst, draft).last())
                .texts()
                .get(file);
    }

    private static void timed(String what, Runnable act) {
        long begun = System.nanoTime();
        act.run();
        System.out.printf("modeler: %s after %d ms%n", what, (System.nanoTime() - begun) / 1_000_000);
    }
}
