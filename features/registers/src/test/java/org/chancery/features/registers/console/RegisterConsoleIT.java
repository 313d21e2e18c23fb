package org.chancery.features.registers.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.HtmlCodeSniffer;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.console.workbench.DraftTab;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.features.registers.ParcelPack;
import org.chancery.ledger.Sha256;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Uses the closed register {@code plots} and the open one {@code bylaws} through the API and in a browser. */
@Requires({Tool.CHROMIUM, Tool.NODE})
@Tag(Suite.BROWSER)
class RegisterConsoleIT {

    private static final String VISITOR = "";

    /** The screen checker accepts these texts as user input in either language. */
    private static final String KEY = "古渡区 / Old Ferry";

    private static final String OWNER = "李云杉";
    private static final String TEXT = "Article 1";

    private static final String BYLAWS = """
            {"id":"bylaws","type":"default",
             "register":{"key":"code","custodian":"amr","visibility":"open","indexes":["topic"],"fileHash":"sha"},
             "components":[
              {"type":"textfield","key":"code","properties":{"privacy":"public"}},
              {"type":"textfield","key":"topic","properties":{"privacy":"public"}},
              {"type":"select","key":"level","values":[{"value":"city","label":"city"}],"properties":{"privacy":"public"}},
              {"type":"textfield","key":"sha","properties":{"privacy":"public"}}]}""";

    private static final String BARRED = """
            {"id":"barred","type":"default","register":{"key":"owner","custodian":"amr","visibility":"personal"},
             "components":[{"type":"textfield","key":"owner"},{"type":"textfield","key":"topic"}]}""";

    private static final String ENGLISH = """
            register.barred=Barred persons
            register.plots=Land plots
            register.bylaws=Bylaws
            invariant.area=The area is positive
            field.code=Code
            field.topic=Topic
            field.level=Level
            field.sha=Hash of the text
            option.level.city=Whole city
            """;

    private static final String CHINESE = """
            register.barred=任职限制名单
            register.plots=宗地登记簿
            register.bylaws=规章登记簿
            invariant.area=面积须为正数
            field.number=宗地号
            field.area=面积
            field.street=街道
            field.owner=权利人
            field.code=文号
            field.topic=主题
            field.level=适用范围
            field.sha=文本摘要值
            option.level.city=全市
            """;

    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static ConsoleFixture console;
    private static Engine engine;
    private static String creatingCase;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        console = new ConsoleFixture(data);
        engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
        Map<String, String> files = new HashMap<>(
                Map.of("bylaws.register", BYLAWS, "create_en.properties", ENGLISH, "create_zh_CN.properties", CHINESE));
        files.put("barred.register", BARRED);
        ParcelPack.files("closed")
                .texts()
                .forEach((name, text) -> files.put(
                        name.replace("parcels", "plots"),
                        text.replace("parcels", "plots").replaceAll("(['\"])land\\1", "$1amr$1")));
        engine.models().deploy(actor("analyst"), "create", ModelFiles.of(files).resources());

        creatingCase = file("create", Map.of("size", 120, "street", "Elm", "name", OWNER, "day", "2026-01-01"));
        file("update", Map.of("size", 150, "day", "2026-06-01"));
        file("update", Map.of("size", 180, "day", "2030-01-01"));
        file("reserve", Map.of("size", 1));
        String hash = HexFormat.of().formatHex(Sha256.of(TEXT));
        String rows = IntStream.range(100, 160)
                .mapToObj(i ->
                        "B/%d,%s,city,%s\n".formatted(i, i == 100 ? "Noise" + "-long".repeat(60) : "Water", hash))
                .collect(Collectors.joining("", "code,topic,level,sha\n", ""));
        String load =
                json(post("registrar", "/bylaws/loads", rows)).path("load").asString();
        json(post("registrar2", "/bylaws/loads/" + load + "/approve", ""));
    }

    @AfterEach
    void screensHaveNoDefects() {
        console.closePages();
        List<String> errors = List.copyOf(console.browserErrors);
        console.browserErrors.clear();
        assertThat(screens.findings()).isEmpty();
        assertThat(errors).isEmpty();
    }

    @AfterAll
    static void stop() {
        console.close();
    }

    @Test
    void apiShowsEachCallerOnlyWhatTheyMayRead() throws Exception {
        String query = "?key=" + URLEncoder.encode(KEY, UTF_8);
        assertThat(json(get(VISITOR, "")).findValuesAsString("name"))
                .contains("bylaws")
                .doesNotContain("plots");
        for (String path : List.of("entries?prefix=", "entry?key=", "history?key=", "extract?key=")) {
            assertThat(get(VISITOR, "/plots/" + path + URLEncoder.encode(KEY, UTF_8))
                            .statusCode())
                    .isEqualTo(404);
            assertThat(get("tax", "/plots/" + path + URLEncoder.encode(KEY, UTF_8))
                            .statusCode())
                    .isEqualTo(404);
            assertThat(get("auditor", "/plots/" + path + URLEncoder.encode(KEY, UTF_8))
                            .body())
                    .contains(KEY)
                    .doesNotContain(OWNER);
        }
        JsonNode entry = json(get("registrar", "/plots/entry" + query));
        assertThat(entry.at("/entry/values/owner").asString()).isEqualTo(OWNER);
        assertThat(entry.path("held").asBoolean()).isTrue();
        assertThat(json(get(VISITOR, "/bylaws/entry?key=B/100"))
                        .at("/entry/source")
                        .isNull())
                .isTrue();

        String status = "/cases/" + creatingCase + "/extract";
        assertThat(get("founder", status).body()).startsWith("chancery extract v2");
        assertThat(get("tax", status).statusCode()).isEqualTo(404);
        assertThat(get(VISITOR, status).statusCode()).isEqualTo(401);
    }

    @Test
    void apiPagesAndReadsAsOfEitherTime() throws Exception {
        JsonNode first = json(get(VISITOR, "/bylaws/entries?field=topic&prefix=wat"));
        assertThat(first.path("entries")).hasSize(50);
        assertThat(json(get(
                                VISITOR,
                                "/bylaws/entries?field=topic&prefix=wat&after="
                                        + first.path("next").asString()))
                        .path("entries"))
                .hasSize(9);

        String query = "?key=" + URLEncoder.encode(KEY, UTF_8);
        JsonNode oldest =
                json(get("auditor", "/plots/history" + query + "&before=2")).path(0);
        Map<String, Integer> areas = Map.of(
                "",
                150,
                "&validOn=2026-05-31",
                120,
                "&recordedBy=" + oldest.path("recordedAt").asString(),
                120);
        for (var area : areas.entrySet()) {
            assertThat(json(get("auditor", "/plots/entry" + query + area.getKey()))
                            .at("/entry/values/area")
                            .asInt())
                    .isEqualTo(area.getValue());
        }
        assertThat(get("auditor", "/plots/entry" + query + "&validOn=2025-12-31")
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void apiRejectsMalformedInput() throws Exception {
        for (String path : List.of(
                "entry",
                "entry?key=%20",
                "extract?key=" + "x".repeat(129),
                "entry?key=1&validOn=2026-02-30",
                "entry?key=1&recordedBy=%2B1000000000-01-01T00:00:00Z",
                "history?key=1&before=99999999999",
                "loads/none/rows?batch=x")) {
            HttpResponse<String> response = get("registrar", "/bylaws/" + path);
            assertThat(response.statusCode()).as(path).isEqualTo(400);
            assertThat(response.body()).contains("\"code\":\"malformed\"");
        }
        assertThat(get(VISITOR, "/bylaws/entries?field=sha").statusCode()).isEqualTo(422);
        assertThat(get(VISITOR, "/bylaws/entries?prefix=%00&after=%00").statusCode())
                .isEqualTo(200);
        assertThat(get("registrar", "/bylaws/loads/none").statusCode()).isEqualTo(404);
        assertThat(post("registrar", "/plots/loads", "x".repeat((1 << 20) + 1)).statusCode())
                .isEqualTo(413);
    }

    @Test
    void apiLoadNeedsTwoClerksOfTheCustodian() throws Exception {
        String csv = "number,area\nAPI-1,5\n";
        assertThat(post(VISITOR, "/bylaws/loads", csv).statusCode()).isEqualTo(401);
        assertThat(post("auditor", "/bylaws/loads", csv).statusCode()).isEqualTo(403);
        assertThat(post("tax", "/bylaws/loads/check", "\"").statusCode()).isEqualTo(404);
        assertThat(json(post("registrar", "/plots/loads/check", csv))
                        .at("/report/created")
                        .asInt())
                .isOne();
        HttpResponse<String> invalid = post("registrar", "/plots/loads", csv + "API-2,0\n");
        assertThat(invalid.statusCode()).isEqualTo(422);
        assertThat(invalid.body()).contains("The area is positive");

        String id = json(post("registrar", "/plots/loads?fileName=first.csv", csv))
                .path("load")
                .asString();
        String load = "/plots/loads/" + id;
        assertThat(get("registrar2", load + "/rows").body()).contains("API-1");
        assertThat(post("registrar", load + "/approve", "").body()).contains("load.same-person");
        assertThat(post("registrar2", "/bylaws/loads/" + id + "/approve", "").statusCode())
                .isEqualTo(404);
        assertThat(json(post("registrar2", load + "/cancel", "")).path("state").asString())
                .isEqualTo("CANCELLED");
        assertThat(get("registrar", "/plots/entry?key=API-1").statusCode()).isEqualTo(404);
    }

    @Test
    void openApiDescribesTheCsvBody() throws Exception {
        JsonNode paths = json(send(VISITOR, request("api/openapi.json"))).path("paths");
        assertThat(paths.at("/~1api~1registers~1{register}~1loads/post/requestBody/content")
                        .propertyNames())
                .containsExactly("text/csv");
        assertThat(paths.at("/~1api~1registers~1{register}~1extract/get/responses/200/content")
                        .propertyNames())
                .containsExactly("text/plain");
    }

    @Test
    void analystAsksForAccessAndTwoClerksGrantIt() {
        Page analyst = console.openAs("analyst", "en", ColorScheme.LIGHT, 360, 800);
        analyst.navigate("registers");
        analyst.locator("a[href=register-access]").click();
        analyst.locator("#access-register").selectOption("plots");
        analyst.locator("fieldset input[type=checkbox]").nth(1).check();
        analyst.locator("#access-process").fill("signs");
        analyst.locator("[data-act=request]").click();
        assertThat(analyst.locator("[role=status]").last()).containsText("why the service needs these fields");
        analyst.locator("#access-purpose").fill(TEXT);
        analyst.locator("[data-act=request]").click();
        assertThat(analyst.locator("[data-grant=signs]")).containsText("Waiting for the custodian");
        screens.check(analyst, "register-access-request", "en");

        for (String clerk : List.of("registrar", "registrar2")) {
            Page page = console.openAs(clerk, "zh-CN", ColorScheme.LIGHT, 1280, 800);
            page.navigate("register-access");
            page.locator("[data-grant=signs] [data-act=approve]").click();
            assertThat(page.locator("[data-act=approve]")).hasCount(0);
            screens.check(page, "register-access-" + clerk, "zh-CN");
        }

        analyst.reload();
        assertThat(analyst.locator("[data-grant=signs]")).containsText("Granted");
    }

    @Test
    void visitorSearchesAnOpenRegisterAndChecksAFile() throws Exception {
        Page page = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("transparency");
        page.locator("a[href='transparency/registers']").click();
        assertThat(page.locator(".rows")).containsText("Bylaws");
        assertThat(page.locator(".rows")).not().containsText("Land plots");
        screens.check(page, "registers", "en");
        page.locator("a[href='transparency/registers/bylaws']").click();
        page.getByText("Next page").click();
        assertThat(page.locator("tbody tr")).hasCount(10);
        page.locator("#register-field").selectOption("topic");
        page.locator("#register-query").fill("noi");
        page.keyboard().press("Enter");
        assertThat(page.locator("tbody tr")).hasCount(1);
        page.reload();
        assertThat(page.locator("#register-field")).hasValue("topic");
        screens.check(page, "search", "en");

        page.getByText("B/100").click();
        assertThat(page.locator(".entry-current")).containsText("Whole city");
        choose(page, "#file-check", "Article 2");
        assertThat(page.locator(".register-file .notice-problem")).containsText("is not the text");
        choose(page, "#file-check", TEXT);
        assertThat(page.locator(".register-file .notice-done")).hasText("This file is the text of version 1.");
        screens.check(page, "open-entry", "en");
        assertThat(new HtmlCodeSniffer().errors(page)).isEmpty();

        page.navigate("transparency/registers/bylaws?q="
                + URLEncoder.encode("<b>a+b&c=%41 #1", UTF_8).replace("+", "%20"));
        page.getByText("Get proof that there is no entry").click();
        assertThat(page.locator("h1")).hasText("<b>a+b&c=%41 #1");
        assertThat(download(page, "Download the extract"))
                .contains("a+b&c=%41 #1")
                .doesNotContain("\"entry\"");
        screens.screenshot(page, "absent-en");
        assertThat(console.browserErrors).isEmpty();
        assertThat(page.navigate("transparency/registers/plots").status()).isEqualTo(404);
        assertThat(page.locator("h1")).hasText("Page not found");
        console.browserErrors.clear();
        screens.screenshot(page, "not-found-en");
    }

    @Test
    void custodianReadsAnEntryAtOtherTimes() throws Exception {
        Page page = console.openAs("registrar");
        page.locator(".navigation a[href=registers]").click();
        page.getByText("宗地登记簿").click();
        page.locator("#register-query").fill(KEY);
        page.keyboard().press("Enter");
        page.waitForURL(url -> url.contains("q="));
        assertThat(page.locator("tbody tr")).hasCount(1);
        screens.check(page, "search", "zh-CN");
        page.locator("tbody a").click();
        assertThat(page.locator(".entry-current dd")).hasText(new String[] {KEY, "150", "Elm", "–", OWNER});
        assertThat(page.locator(".screen")).containsText("有办件正在办理此条目");
        assertThat(page.locator(".entry-history")).containsText("面积：120 → 150");
        page.getByText("新版本自 2030-01-01 起生效").click();
        assertThat(page.locator(".entry-as-of dd").nth(1)).hasText("180");
        page.locator("#entry-by").fill("2026-11-01T08:00");
        page.keyboard().press("Enter");
        assertThat(page.locator(".entry-as-of .empty")).isVisible();
        page.locator("#entry-by").fill("2099-01-01T08:00");
        page.keyboard().press("Enter");
        assertThat(page.locator(".entry-as-of .notice-problem")).containsText("仍可能改变");
        screens.screenshot(page, "too-recent-zh-CN");
        page.locator("#entry-on").fill("2026-02-01");
        page.locator("#entry-by").fill("");
        page.locator(".entry-as-of button").click();
        assertThat(page.locator(".entry-as-of dd").nth(1)).hasText("120");
        screens.check(page, "closed-entry", "zh-CN");
        assertThat(download(page, "下载登记摘录")).contains(KEY).doesNotContain(OWNER);
        assertThat(page.locator(".entry-history a[href='case/" + creatingCase + "']"))
                .isVisible();

        Page applicant = console.openAs("founder");
        applicant.navigate(
                "case/" + RegistrationCaseFixture.createRefused(console).number() + "?tab=proof");
        assertThat(download(applicant, "下载状态摘录")).contains("#status");
        screens.screenshot(applicant, "case-zh-CN");
    }

    @Test
    void historyPagesAndShowsAClosedEntry() {
        file("create", Map.of("parcel", "H-1", "size", 1));
        IntStream.rangeClosed(2, 11).forEach(size -> file("correct", Map.of("parcel", "H-1", "size", size)));
        file("close", Map.of("parcel", "H-1"));
        Page page = console.openAs("auditor", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("registers/plots/entry?key=H-1&on=never&before=x");
        assertThat(page.locator(".entry-current .notice")).containsText("Closed from");
        assertThat(page.locator(".entry-as-of .notice-problem")).containsText("not valid");
        assertThat(page.locator(".entry-history tbody tr").last()).containsText("Area: 2 → 3");
        page.getByText("Older versions").click();
        assertThat(page.locator(".entry-history tbody tr")).hasCount(2);
    }

    @Test
    void oneClerkProposesAFileAndAnotherApprovesIt() throws Exception {
        Page page = console.openAs("registrar", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("registers/plots");
        page.getByText("Load entries from a file").click();
        choose(page, "#csv-file", "number,area\nUI-1,0\nUI-2,x\nUI-3\n");
        page.getByText("Propose for approval").click();
        assertThat(page.locator(".load-report tbody tr")).hasCount(3);
        assertThat(page.locator(".load-report")).containsText("The area is positive");
        screens.check(page, "loads", "en");
        choose(
                page,
                "#csv-file",
                IntStream.range(0, 503)
                        .mapToObj(i -> "UI-" + i + ",7,Oak\n")
                        .collect(Collectors.joining("", "number,area,street\n", "")));
        page.getByText("Check the file").click();
        assertThat(page.locator(".notice-done")).containsText("no problems");
        page.locator("#csv-update").check();
        page.getByText("Propose for approval").click();
        assertThat(page.locator(".screen")).containsText("A colleague must approve");
        assertThat(page.locator("h1")).hasText("a 100%.csv");
        assertThat(page.locator(".load-state dd").nth(4)).hasText("yes");

        Page colleague = console.openAs("registrar2");
        colleague.navigate(page.url());
        colleague.getByText("下一页").click();
        assertThat(colleague.locator(".load-rows tbody tr")).hasCount(3);
        colleague.locator("#load-approve").click();
        colleague.locator("#load-confirm").waitFor();
        screens.check(colleague, "load", "zh-CN");
        colleague.locator("#load-confirm").click();
        page.getByText("Rows handled: 503 of 503").waitFor();
        assertThat(page.locator(".load-state .tag")).hasText("Done");
        screens.screenshot(page, "load-done-en");
    }

    @Test
    void analystAddsARegisterAndEditsItsFieldsAndRules() {
        DraftService drafts = engine.service(DraftService.class);
        Actor analyst = actor("analyst");
        String draft = drafts.createFromVersion(analyst, new ModelRevisionRef.DeployedVersion("est", 1), "Wells");
        Page page = console.openAs("analyst", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate(DraftTab.EDIT.url(draft, "file", "est.bpmn", "element", "applied"));
        page.locator("chancery-process-editor[data-ready]").waitFor();
        page.locator("[data-tool=step]").click();
        for (String verb : List.of("Find", "Create", "Update", "Correct", "Close", "Hold", "Release")) {
            assertThat(page.locator("[data-id='org.chancery." + verb.toLowerCase(Locale.ROOT) + "Entry']"))
                    .containsText(verb + " an entry");
        }
        page.keyboard().press("Escape");

        page.locator("#edit-add summary").click();
        page.locator("#new-kind").selectOption(".register");
        page.locator("#new-name").fill("wells");
        page.locator("#add-file").click();
        page.locator(".file-editor > [data-ready='wells.register']").waitFor();
        ModelFiles added = drafts.files(analyst, drafts.get(analyst, draft).latestRevision());
        ModelCheckService.Result checked =
                engine.service(ModelCheckService.class).check(analyst, added);
        assertThat(List.of(checked.errors(), checked.warnings(), checked.exceptions()))
                .allMatch(List::isEmpty);
        assertThat(checked.publications())
                .map(finding -> finding.resource())
                .containsExactly("banks.register", "districts.register", "streets.register");
        assertThat(added.texts().get("wells.register")).contains("\"documents\": {\"certificate\"");
        page.locator("#setting-register-name-en").fill("Wells");
        page.locator("#setting-register-custodian").selectOption("");
        assertThat(page.locator("[data-path='register']")).containsText("The register has no custodian");
        page.locator("#setting-register-custodian").selectOption("amr");
        assertThat(page.locator("#edit-findings")).not().containsText("custodian");
        page.locator("#setting-register-visibility").selectOption("personal");
        assertThat(page.locator("[data-path='register.documents']")).hasCount(0);
        page.locator("#setting-register-visibility").selectOption("closed");
        page.locator("#setting-register-invariants-new").fill("numbered");
        page.locator("#setting-register-invariants-add").click();
        page.keyboard().type("true");
        screens.check(page, "register-settings", "en");
        page.locator("[data-view=edit]").click();
        page.locator(".form-canvas .fjs-element[data-id=number]").click();
        assertThat(page.locator("#field-lookup, #field-readonly, #field-hide")).hasCount(0);
        page.locator("#field-key").fill("well");
        page.locator(".file-editor > [data-ready='wells.register'] [data-add='textfield']")
                .click();
        page.locator("#field-key").fill("depth");
        page.locator("#field-label-en").fill("Depth");
        page.locator("#field-label-en").blur();
        ModelFiles saved = await().atMost(Duration.ofSeconds(30))
                .until(
                        () -> drafts.files(analyst, drafts.get(analyst, draft).latestRevision()),
                        files -> files.texts().get("est_en.properties").contains("field.depth=Depth"));
        assertThat(saved.texts().get("wells.register"))
                .contains("\"custodian\": \"amr\"", "\"key\": \"depth\"", "\"certificate\"", "\"numbered\": \"true\"");
        assertThat(saved.texts().get("est_en.properties")).contains("register.wells=Wells");
        assertThat(engine.service(ModelCheckService.class).check(analyst, saved).errors())
                .as("the settings follow the renamed key")
                .isEmpty();

        page.navigate(DraftTab.CHANGES.url(draft));
        assertThat(page.locator(".screen")).containsText("register.custodian");
        screens.screenshot(page, "changes-en");
        String revision = draft + "~" + drafts.get(analyst, draft).revision();
        assertThat(page.request().get("documentation/" + revision + ".html").status())
                .isEqualTo(200);
        byte[] archive =
                page.request().get("exports/model.zip?edition=" + revision).body();
        assertThat(new String(archive, UTF_8)).contains("wells.register");
        page.navigate("workbench");
        page.locator(".file-choice input[type=file]")
                .setInputFiles(new FilePayload("bylaws.register", "application/octet-stream", BYLAWS.getBytes(UTF_8)));
        assertThat(page.locator(".file-choice li > code")).hasText("bylaws.register");
    }

    @Test
    void registerStepSuggestsTheDraftsRegistersAndKeepsItsValuesInSettings() {
        DraftService drafts = engine.service(DraftService.class);
        Actor analyst = actor("analyst");
        String draft = drafts.createFromVersion(analyst, new ModelRevisionRef.DeployedVersion("est", 1), "Steps");
        drafts.save(analyst, new ModelRevisionRef.DraftRevision(draft, 1), Map.of("bylaws.register", BYLAWS), Set.of());
        Page page = console.openAs("analyst", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate(DraftTab.EDIT.url(draft, "file", "est.bpmn", "element", "checkName"));
        page.locator("chancery-process-editor[data-ready]").waitFor();
        Locator settings = page.locator("[data-group-id=group-ElementTemplates__CustomProperties]");
        Locator register = settings.getByLabel("Register", new Locator.GetByLabelOptions().setExact(true));
        String suggestions = "input => [...input.list?.options ?? []].map(option => option.value).join()";
        assertThat(register).isVisible();
        assertThat((String) register.evaluate(suggestions)).contains("bylaws");

        page.locator("[data-tool=step]").click();
        page.locator("[data-id='org.chancery.createEntry']").click();
        page.keyboard().press("Control+a");
        page.keyboard().type("Enter it");
        page.keyboard().press("Enter");
        assertThat(page.locator(".djs-shape.selected")).containsText("Enter it");
        assertThat(register).isEmpty();
        assertThat((String) register.evaluate(suggestions)).contains("bylaws");
        register.pressSequentially("companies");
        page.locator("#office-personalValues-add").click();
        page.locator("#office-personalValues-0-0").selectOption("legalRepId");
        page.locator("#office-personalValues-0-1").pressSequentially("applicantId");
        page.keyboard().press("Tab");
        screens.screenshot(page, "register-step-en");
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(
                                drafts.files(analyst, drafts.get(analyst, draft).latestRevision())
                                        .texts()
                                        .get("est.bpmn"))
                        .contains(
                                "name=\"registerName\" value=\"companies\"",
                                "name=\"personalValues\" value=\"legalRepId=applicantId\""));
    }

    @Test
    void personalEntryIsFoundAndErasedWithoutItsKeyInAUrl() throws Exception {
        String id = "650102199003074516";
        String load = json(post("registrar", "/barred/loads", "owner,topic\n" + id + ",Water"))
                .path("load")
                .asString();
        json(post("registrar2", "/barred/loads/" + load + "/approve", ""));
        HttpRequest.Builder find = request("api/registers/barred/find")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"" + id + "\"}"));
        assertThat(json(send("registrar", find.copy()))
                        .at("/entry/values/topic")
                        .asString())
                .isEqualTo("Water");
        assertThat(send("auditor", find.copy()).statusCode()).isEqualTo(403);

        Page clerk = console.openAs("registrar", "en", ColorScheme.LIGHT, 1280, 800);
        clerk.navigate("registers/barred");
        clerk.locator("#register-query").fill(id);
        screens.check(clerk, "personal-search", "en");
        clerk.locator("#register-query").press("Enter");
        assertThat(clerk.locator(".entry-current")).containsText(id);
        assertThat(clerk.url() + clerk.title()).doesNotContain(id);
        screens.check(clerk, "personal-entry", "en");

        Page officer = console.openAs("officer", "en", ColorScheme.LIGHT, 1280, 800);
        officer.navigate("erasures?register=barred");
        officer.locator("#erasure-entry-key input").fill(id);
        assertThat(officer.locator("#erasure-entry-key :is(input, label)")
                        .evaluateAll("all => all.map(one => one.scrollWidth > one.clientWidth)"))
                .as("whether the key or its label is cut off")
                .isEqualTo(List.of(false, false));
        screens.check(officer, "personal-erasure", "en");
        officer.locator("section .search-bar button").click();
        assertThat(officer.locator(".erasure-decision")).containsText(id);
        Page second = console.openAs("officer2", "en", ColorScheme.LIGHT, 1280, 800);
        second.navigate(officer.url());
        second.locator(".erasure-decision button.primary").click();
        String certificate =
                second.locator("a[href^='receipts/erasures/entries/']").getAttribute("href");
        assertThat(second.request().get(certificate).text()).contains("subject-erased");
        assertThat(send("registrar", find.copy()).statusCode()).isEqualTo(404);
    }

    private static void choose(Page page, String input, String content) {
        page.locator("[data-ready] > " + input)
                .setInputFiles(new FilePayload("a 100%.csv", "text/csv", content.getBytes(UTF_8)));
    }

    private static String download(Page page, String link) throws Exception {
        Download file = page.waitForDownload(() -> page.getByText(link).click());
        assertThat(file.suggestedFilename()).endsWith(".extract");
        return Files.readString(file.path());
    }

    private static String file(String process, Map<String, Object> values) {
        Map<String, Object> form = new HashMap<>(values);
        form.putIfAbsent("parcel", KEY);
        return engine.cases()
                .start(actor("founder"), process, form, UUID.randomUUID().toString());
    }

    private static Actor actor(String user) {
        return RegistrationCaseFixture.actor(console, user);
    }

    private static HttpResponse<String> get(String user, String path) throws Exception {
        return send(user, request("api/registers" + path));
    }

    private static HttpResponse<String> post(String user, String path, String csv) throws Exception {
        return send(
                user,
                request("api/registers" + path)
                        .header("Content-Type", csv.isEmpty() ? "application/json" : "text/csv")
                        .POST(HttpRequest.BodyPublishers.ofString(csv)));
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(console.address() + path))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Accept-Language", "en");
    }

    private static HttpResponse<String> send(String user, HttpRequest.Builder request) throws Exception {
        if (!user.equals(VISITOR)) {
            byte[] login = (user + ":" + ConsoleFixture.PASSWORD).getBytes(UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
        }
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static JsonNode json(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body());
    }
}
