package org.chancery.distribution;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.account.MandateService;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.api.task.StandardActionService;
import org.chancery.features.registers.HoldingService;
import org.chancery.features.registers.engine.RegisterSentences;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.security.crypto.password.PasswordEncoder;
import tools.jackson.databind.json.JsonMapper;

/** Tests companies, their agents and what citizens hold, with every shipped pack installed. */
@Requires({Tool.CHROMIUM, Tool.NODE})
@Tag(Suite.BROWSER)
class CompanyMandateIT {

    private static final String REVIEW = "fund-review";
    private static final String PROJECT = "CY-2025-0100";
    private static final String CODE = "91440300MA5G7HKP74";
    private static final String NAME = "深圳示例精密制造有限公司";
    private static final String COMPANY = Principal.companyId(CODE);
    private static final String FOUNDER_ID = "650102199003074516";
    private static final String BUYER_ID = "650102199208154026";
    private static final String HOME = "650102001001GB00900W00000000";

    private static ConsoleFixture console;
    private static Engine engine;
    private static MandateService mandates;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void start(@TempDir Path data) {
        console = new ConsoleFixture(data);
        engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
        mandates = engine.service(MandateService.class);
        await().atMost(Duration.ofMinutes(2))
                .until(() -> holdings("founder").containsAll(List.of(CODE, HOME, "500100000001")));
    }

    @AfterEach
    void nothingWentWrong() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    @AfterAll
    static void stop() {
        console.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void representativeAuthorisesAnAgentWhoAppliesWithoutTypingAnyIdentity(String language) {
        Page owner = phone("founder", language, "mandates");
        Locator form = owner.locator("#give-" + COMPANY);
        form.locator("summary").click();
        form.locator("#name-" + COMPANY).fill("何雨桐");
        form.locator("#identifier-" + COMPANY).fill(BUYER_ID);
        form.locator("input[value=fund-review]").check();
        screens.check(owner, "mandate-form", language);
        form.locator("button").click();
        owner.locator("#second-factor-demo").click();
        Locator ending = owner.locator(".summary-card")
                .filter(new Locator.FilterOptions().setHasText(Pattern.compile("何雨桐|He Yutong")))
                .locator("details");
        assertThat(ending).hasCount(1);
        screens.check(owner, "mandates", language);

        Page agent = phone("buyer", language, "apply/form/" + REVIEW);
        assertThat(agent.locator(".notice-title")).containsText(NAME);
        agent.getByLabel("传感器封装线").check();
        agent.locator("textarea[id$='-report']").fill("Robots");
        agent.locator("input[type=file]")
                .all()
                .forEach(input ->
                        input.setInputFiles(new FilePayload("plan.pdf", "application/pdf", "%PDF-1".getBytes(UTF_8))));
        screens.check(agent, "apply-for-company", language);
        for (int step = 0; step < 6 && !agent.locator(".confirmation").isVisible(); step++) {
            agent.locator(".screen .action.primary:visible").first().click();
            agent.waitForTimeout(1_000);
            assertThat(agent.locator(".error-summary")).hasCount(0);
        }
        String number = agent.locator(".confirmation .case-number").textContent();
        assertThat(agent.locator(".tracking-code")).hasCount(0);
        assertThat(engine.documents().documentSet(user("founder"), number).documents())
                .hasSize(1);
        assertThat(engine.cases().view(user("buyer"), number).fields())
                .filteredOn(field -> field.name().equals("contactName"))
                .extracting(CaseService.Field::verification)
                .containsExactly(CaseService.Field.Verification.VERIFIED);
        agent.navigate("cases");
        assertThat(agent.locator("tr", new Page.LocatorOptions().setHasText(number)))
                .containsText(NAME);
        screens.check(agent, "cases-of-agent", language);
        agent.navigate("case/" + number);
        assertThat(agent.locator(".counter-filing")).containsText(NAME);
        assertThat(agent.locator(".notice.problem")).hasCount(0);
        screens.check(agent, "case-of-agent", language);

        ending.locator("summary").click();
        ending.locator("button").click();
        assertThat(ending).hasCount(0);
        assertThat(agent.locator("body")).not().containsText(PROJECT); // without a reload
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void ownerSeesWhatIsTheirsAndPicksTheHomeToSell(String language) {
        Page page = phone("founder", language, "my-documents");
        assertThat(page.locator(".screen")).containsText(NAME);
        assertThat(page.locator(".summary-card", new Page.LocatorOptions().setHasText("500100000001")))
                .containsText("¥");
        assertThat(page.locator(".screen")).not().containsText("BDC-0703"); // a neighbour's
        screens.check(page, "holdings", language);

        page.locator(".summary-card", new Page.LocatorOptions().setHasText(HOME))
                .locator("a[href*=property-transfer]")
                .click();

        assertThat(page.locator("input[type=radio][id*=c-unitNumber]")).hasCount(2);
        assertThat(page.getByLabel(HOME)).isChecked();
        screens.check(page, "pick-own-home", language);
        page.navigate("apply/form/tender-objection");
        assertThat(page.locator(".applicant-choices a")).hasCount(2);
        screens.check(page, "applicant-chooser", language);
    }

    @Test
    void representativeDoesATaskOfTheCompany() {
        String model = """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
                  xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
                  <process id="survey" name="Survey" isExecutable="true">
                    <extensionElements><camunda:properties>
                      <camunda:property name="applicants" value="companies"/>
                    </camunda:properties></extensionElements>
                    <startEvent id="applied" camunda:formRef="remark" camunda:formRefBinding="deployment"/>
                    <sequenceFlow id="f1" sourceRef="applied" targetRef="answer"/>
                    <userTask id="answer" name="Answer" camunda:assignee="${applicant}" camunda:formRef="remark"
                      camunda:formRefBinding="deployment"/>
                    <sequenceFlow id="f2" sourceRef="answer" targetRef="done"/>
                    <endEvent id="done"/>
                  </process>
                </definitions>""";
        String form = """
                {"type": "default", "id": "remark", "components": [{"type": "textfield", "key": "remark", "label": "Remark"}]}""";
        engine.models()
                .deploy(
                        user("analyst"),
                        "survey",
                        Map.of("survey.bpmn", model.getBytes(UTF_8), "remark.form", form.getBytes(UTF_8)));
        String number = engine.cases().startForPrincipal(user("founder"), COMPANY, "survey", Map.of(), key());

        Page page = phone("founder", "en", "case/" + number);
        page.locator(".case-needed a").click();
        page.locator(".fjs-input").fill("None");
        page.locator(".form-panel > .primary").click();

        await().until(() -> engine.cases().nextActions(user("founder"), number).isEmpty());
    }

    @Test
    void engineEnforcesWhoMayApply() {
        Map<String, Object> foreign = new HashMap<>(application());
        foreign.put("creditCode", "91440300MA5EX0324L");

        assertRefused(
                "case.only-for-companies", () -> engine.cases().start(user("founder"), REVIEW, application(), key()));
        assertRefused("mandate.missing", () -> apply(user("buyer")));
        assertRefused(
                "case.only-for-staff", () -> engine.cases().start(user("founder"), "public-tender", Map.of(), key()));
        assertRefused(
                "case.only-for-staff", () -> engine.cases().start(user("official"), "land-seizure", Map.of(), key()));
        assertRefused(
                "case.only-for-people",
                () -> engine.cases().startForPrincipal(user("founder"), COMPANY, "land-enquiry", Map.of(), key()));
        assertThatThrownBy(() -> engine.cases().startForPrincipal(user("founder"), COMPANY, REVIEW, foreign, key()))
                .isInstanceOfSatisfying(
                        EngineException.InvalidInput.class,
                        invalid ->
                                assertThat(invalid.problems().getFirst().code()).isEqualTo("mandate.other-company"));
        assertThat(mandates.listDelegableServices(user("founder").personId()))
                .contains("land-enquiry")
                .doesNotContain("property-transfer", "provident-fund", "identity-change", REVIEW);
        assertThat(mandates.listDelegableServices(COMPANY)).contains(REVIEW).doesNotContain("fund-grant");
    }

    @Test
    void endedOrForeignMandateGetsWhatAStrangerGetsFromEveryServiceMethodAndOverHttp() throws Exception {
        Actor agent = newCitizen("agent", "A0000001");
        Actor foreign = newCitizen("foreign", "A0000002");
        Actor stranger = newCitizen("stranger", "A0000003");
        String mandate = grant("founder", COMPANY, agent, REVIEW);
        grant("founder", COMPANY, foreign, "tender-bid");
        grant("buyer", user("buyer").personId(), foreign, "land-enquiry");
        assertThat(post("agent").statusCode()).isEqualTo(200);
        String number = apply(agent);
        String task = engine.tasks().inbox(user("industry"), number).getFirst().id();
        engine.tasks().claim(user("industry"), task);
        engine.service(StandardActionService.class).askApplicant(user("industry"), task, "Please add the accounts");
        assertThat(engine.cases().nextActions(agent, number)).hasSize(1);
        assertThat(engine.service(NotificationService.class).list(agent, 10)).isNotEmpty();

        mandates.end(user("founder"), mandate);

        Map<String, String> forStranger = callEverything(stranger, number, task);
        assertThat(forStranger).hasSizeGreaterThan(60);
        for (Actor refused : List.of(agent, foreign)) {
            Map<String, String> answers = callEverything(refused, number, task);
            // Whoever has applied is refused as a party for that reason.
            answers.replaceAll((method, answer) -> answer.replace("party.already-in-case", "party.invalid-invitation"));
            assertThat(answers).isEqualTo(forStranger);
            assertThat(engine.cases().list(refused, "", 0, 50)).isEmpty();
            assertThat(engine.service(NotificationService.class).list(refused, 10))
                    .isEmpty();
            assertThat(engine.service(NotificationService.class).unreadCount(refused))
                    .isZero();
        }
        assertThat(List.of("agent", "foreign"))
                .allSatisfy(name -> assertThat(post(name).statusCode()).isEqualTo(403));
        assertRefused(
                "mandate.missing", () -> engine.service(HoldingService.class).list(agent, COMPANY));
        assertThat(engine.cases().nextActions(user("founder"), number)).hasSize(1);
    }

    @Test
    void newLegalRepresentativeTakesOverTheCasesAndTheOldMandatesLapse() {
        String code = "91440300MA5EX0316R";
        String company = Principal.companyId(code);
        Actor agent = newCitizen("accountant", "A0000004");
        register(code, FOUNDER_ID);
        grant("founder", company, agent, REVIEW);
        Map<String, Object> form = new HashMap<>(application());
        form.put("creditCode", code);
        String number = engine.cases().startForPrincipal(agent, company, REVIEW, form, key());

        register(code, BUYER_ID);

        assertThat(engine.cases().list(user("buyer"), number, 0, 5)).hasSize(1);
        assertThat(List.of(agent, user("founder")))
                .allSatisfy(former ->
                        assertThat(engine.cases().list(former, number, 0, 5)).isEmpty());
        assertThat(holdings("founder")).doesNotContain(code);
        register(code, "430102198809120125");
    }

    @Test
    void lastRepresentativeOfAClosedCompanyContinuesItsCasesButStartsNone() {
        String code = "91440300MA5EX0332F";
        String company = Principal.companyId(code);
        Actor owner = newCitizen("owner", "310101198506150219");
        register(code, "310101198506150219");
        Map<String, Object> form = new HashMap<>(application());
        form.put("creditCode", code);
        String number = engine.cases().startForPrincipal(owner, company, REVIEW, form, key());

        assertThat(holdings("owner")).contains(code);
        Map<String, String> closure = new HashMap<>(companyEntry(code, "310101198506150219"));
        closure.put("closed", "true");
        RegisterSentences.load(engine, "companies", closure);

        await().atMost(Duration.ofMinutes(1)).until(() -> !holdings("owner").contains(code));
        assertRefused("mandate.missing", () -> engine.cases().startForPrincipal(owner, company, REVIEW, form, key()));
        engine.cases().withdraw(owner, number);
    }

    /** Calls each method that takes a user and a case or task, and returns what it answers. */
    private static Map<String, String> callEverything(Actor caller, String number, String task) throws Exception {
        Map<String, String> answers = new TreeMap<>();
        for (JavaClass type : new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("org.chancery.engine.api", "org.chancery.features")) {
            for (Method method : type.isInterface() ? type.reflect().getDeclaredMethods() : new Method[0]) {
                List<String> names = Stream.of(method.getParameters())
                        .map(Parameter::getName)
                        .toList();
                boolean concernsCase = method.isAnnotationPresent(Permission.class)
                        && names.size() > 1
                        && method.getParameterTypes()[0] == Actor.class
                        && (names.contains("caseNumber") || names.contains("taskId"));
                assertThat(concernsCase || !method.isAnnotationPresent(AllowsAgents.class))
                        .as("%s is covered", method)
                        .isTrue();
                if (concernsCase) {
                    answers.put(method.toString(), call(method, caller, number, task));
                }
            }
        }
        return answers;
    }

    private static String call(Method method, Actor caller, String number, String task) throws Exception {
        Map<Class<?>, Object> samples = Map.of(
                Actor.class,
                caller,
                String.class,
                "text",
                long.class,
                0L,
                int.class,
                0,
                boolean.class,
                false,
                byte[].class,
                "%PDF-1".getBytes(UTF_8),
                Map.class,
                Map.of(),
                Set.class,
                Set.of(),
                List.class,
                List.of(),
                Optional.class,
                Optional.empty());
        Object[] arguments = Stream.of(method.getParameters())
                .map(parameter -> switch (parameter.getName()) {
                    case "caseNumber" -> number;
                    case "taskId" -> task;
                    default ->
                        parameter.getType().isEnum()
                                ? parameter.getType().getEnumConstants()[0]
                                : samples.get(parameter.getType());
                })
                .toArray();
        try {
            return String.valueOf(method.invoke(engine.service(method.getDeclaringClass()), arguments));
        } catch (InvocationTargetException refused) {
            return refused.getCause() instanceof EngineException known
                    ? known.code()
                    : refused.getCause().toString();
        }
    }

    private static HttpResponse<String> post(String username) throws Exception {
        Map<String, Object> variables = new HashMap<>();
        application().forEach((key, value) -> variables.put(key, Map.of("value", value)));
        byte[] login = (username + ":" + ConsoleFixture.PASSWORD).getBytes(UTF_8);
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create(
                                    console.address() + "engine-rest/process-definition/key/fund-review/start"))
                            .header(
                                    "Authorization",
                                    "Basic " + Base64.getEncoder().encodeToString(login))
                            .header("Content-Type", "application/json")
                            .header("Chancery-Principal", COMPANY)
                            .POST(HttpRequest.BodyPublishers.ofString(
                                    JsonMapper.shared().writeValueAsString(Map.of("variables", variables))))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    private static Map<String, String> companyEntry(String code, String representative) {
        return Map.of(
                "creditCode", code,
                "companyName", "Second Company",
                "companyType", "limited",
                "registeredCapital", "1000",
                "scope", "[\"software\"]",
                "division", "650102",
                "address", "2 Example Road",
                "legalRepId", representative);
    }

    private static void register(String code, String representative) {
        RegisterSentences.load(engine, "companies", companyEntry(code, representative));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> engine.service(HoldingService.class)
                        .findRepresented(representative)
                        .contains(code));
    }

    private static Map<String, Object> application() {
        return Map.of("creditCode", CODE, "reviewedProject", PROJECT, "report", "Done", "contactName", "Agent");
    }

    private static String apply(Actor agent) {
        return engine.cases().startForPrincipal(agent, COMPANY, REVIEW, application(), key());
    }

    private static String grant(String grantor, String principal, Actor agent, String service) {
        LocalDate today = console.bean(DateTimeFormats.class)
                .toLocalDate(console.bean(Clock.class).instant());
        String identifier = engine.accounts()
                .findByPersonId(agent.personId())
                .orElseThrow()
                .profile()
                .verifiedIdentifier();
        return mandates.grant(
                user(grantor), "Agent", identifier, new MandateService.Terms(principal, Set.of(service), today, today));
    }

    private static Actor newCitizen(String username, String identifier) {
        Actor person = new Actor("p-" + UUID.randomUUID(), Actor.PUBLIC, Set.of(Actor.Role.APPLICANT), Set.of());
        Map<String, String> names = Map.of("und", "Agent");
        String hash = console.bean(PasswordEncoder.class).encode(ConsoleFixture.PASSWORD);
        engine.accounts()
                .provision(List.of(UserAccount.of(person, username, names, hash)
                        .with(new UserAccount.Profile(names, UserAccount.AssuranceLevel.HIGH, identifier))));
        return user(username);
    }

    private static List<String> holdings(String username) {
        Actor holder = user(username);
        return engine.service(HoldingService.class).list(holder, holder.personId()).stream()
                .map(HoldingService.Holding::key)
                .toList();
    }

    private static Actor user(String username) {
        Actor actor = engine.accounts().findByUsername(username).orElseThrow().actor();
        return actor.belongsToPublic()
                ? actor.withSecondFactorAt(console.bean(Clock.class).instant())
                : actor;
    }

    private static Page phone(String username, String language, String path) {
        Page page = console.openAs(username, language, ColorScheme.LIGHT, 390, 844);
        page.navigate(path);
        return page;
    }

    private static void assertRefused(String code, Runnable action) {
        assertThatThrownBy(action::run)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }

    private static String key() {
        return UUID.randomUUID().toString();
    }
}
