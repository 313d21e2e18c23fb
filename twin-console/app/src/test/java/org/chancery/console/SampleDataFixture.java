package org.chancery.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.LoginService;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.fixtures.RetryingClient;
import org.springframework.context.annotation.Bean;

/** Populates a node so that every screen has data to show. */
final class SampleDataFixture {

    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(60));
    private static final String REMARK = "住所证明与申请不符";

    /** Provides a clock that runs from a Monday morning and can be advanced. */
    static class ClockConfiguration {

        private volatile Duration offset = Duration.between(Instant.now(), Instant.parse("2026-11-16T01:00:00Z"));

        @Bean
        Clock clock() {
            InstantSource now = () -> Instant.now().plus(offset);
            return now.withZone(ZoneOffset.UTC);
        }
    }

    private final ConsoleFixture console;
    private final Engine engine;

    /** Case numbers. */
    final String registered;

    final String refused;
    final String examined;

    /** The id of the task that the registrar claimed in the case under examination. */
    final String task;

    /** The URL query for a business registration draft in which a changed threshold leaves a gap. */
    final String draft;

    /** @param console must be started with a {@link ClockConfiguration} */
    SampleDataFixture(ConsoleFixture console) {
        this.console = console;
        engine = console.bean(Engine.class);
        RegistrationCaseFixture.submit(console, "乌鲁木齐胡杨软件有限公司");
        ClockConfiguration time = console.bean(ClockConfiguration.class);
        time.offset = time.offset.plusDays(7); // makes the first case overdue
        registered = RegistrationCaseFixture.createRejectedByBank(console).number();
        refused = RegistrationCaseFixture.createRefused(console).number();
        examined = RegistrationCaseFixture.submit(console, "乌鲁木齐云杉软件有限公司");
        task = engine.tasks().inbox(actor("registrar"), examined).getFirst().id();
        examine();
        requestErasure();
        createFailingRetry();
        deployAnotherVersion();
        RegistrationCaseFixture.submit(console, "乌鲁木齐白杨软件有限公司");
        draft = "?draft=" + draftThresholdChange();
        recordLogins();
    }

    private String draftThresholdChange() {
        DraftService drafts = engine.service(DraftService.class);
        Actor analyst = actor("analyst");
        String id = RETRY.call(
                () -> drafts.createFromVersion(analyst, new ModelRevisionRef.DeployedVersion("est", 2), "Reform 2027"));
        ModelRevisionRef.DraftRevision first = new ModelRevisionRef.DraftRevision(id, 1);
        ModelFiles files = drafts.files(analyst, first);
        String table = "est-invoice-quota.dmn";
        Map<String, String> moved = Map.of(table, files.texts().get(table).replace("&lt; 40", "&lt; 30"));
        Set<String> others =
                new HashSet<>(files.filterBySuffix(ModelFiles.SCENARIO).keySet());
        others.removeAll(Set.of("usual.scenario", "minor.scenario"));
        RETRY.run(() -> drafts.save(analyst, first, moved, others));
        return id;
    }

    private Actor actor(String name) {
        return RegistrationCaseFixture.actor(console, name);
    }

    private void examine() {
        Actor clerk = actor("registrar");
        Actor colleague = actor("registrar2");
        RETRY.run(() -> engine.tasks().claim(clerk, task));
        RETRY.run(() -> engine.documents().attach(clerk, examined, "示范路88号.pdf", bytes("%PDF-1.7 lease")));
        RETRY.run(() -> engine.documents().comment(colleague, examined, REMARK + " @registrar", List.of(clerk)));
        Instant tomorrow = console.bean(Clock.class).instant().plus(Duration.ofDays(1));
        OrganisationService.SubstitutionTerms substitution = new OrganisationService.SubstitutionTerms(
                clerk.personId(), colleague.personId(), tomorrow, tomorrow.plus(Duration.ofDays(7)), Set.of());
        RETRY.run(() -> engine.organisation().createSubstitution(clerk, substitution));
    }

    private void requestErasure() {
        Actor officer = actor("officer");
        String person =
                engine.erasures().dataSubjects(officer, refused).getLast().id();
        RETRY.run(() ->
                engine.erasures().request(officer, refused, person, ErasureService.LegalBasis.PERSON_REQUEST, true));
    }

    private void createFailingRetry() {
        Map<String, byte[]> files = Map.of(
                "print.bpmn", bytes(ProcessAdminScreensIT.PRINT),
                "apply.form", bytes(ProcessAdminScreensIT.APPLY),
                "print_zh_CN.properties", bytes("title=补领营业执照\nelement.press=打印执照"),
                "print_en.properties", bytes("title=A further copy of a licence\nelement.press=Print the licence"));
        RETRY.run(() -> engine.models().deploy(actor("analyst"), "print", files));
        RETRY.run(() -> engine.cases().start(actor("founder"), "print", Map.of("copies", "two"), "copy"));
        ProcessAdminService operations = engine.processAdmin();
        Actor operator = actor("operator");
        String cause = await().atMost(Duration.ofSeconds(60))
                .until(() -> operations.causes(operator), causes -> !causes.isEmpty())
                .getFirst()
                .id();
        ProcessAdminService.DryRun shown = operations.dryRun(operator, ProcessAdminService.Request.retry(cause));
        String batch = UUID.randomUUID().toString();
        RETRY.run(() -> operations.submitBatch(operator, batch, shown, ProcessAdminService.Reason.FAULT_SOUGHT));
    }

    private void deployAnotherVersion() {
        Map<String, byte[]> files = new HashMap<>(console.bean(EngineConfig.class).services().stream()
                .filter(service -> service.name().equals("est"))
                .findFirst()
                .orElseThrow()
                .resources());
        files.put("est.bpmn", bytes(new String(files.get("est.bpmn"), UTF_8).replace("\"PT8H\"", "\"PT6H\"")));
        RETRY.run(() -> engine.models().deploy(actor("analyst"), "est", files));
    }

    /** Records logins directly, because the fixture's real logins are flushed only on close. */
    private void recordLogins() {
        String person = actor("registrar").personId();
        Instant now = console.bean(Clock.class).instant();
        List<LoginService.Entry> entries = Stream.of(LoginService.Outcome.REFUSED, LoginService.Outcome.BLOCKED)
                .map(how -> new LoginService.Entry(
                        now, LoginService.AuthMethod.PASSWORD, how, person, "192.168.100.0/24", "", 3))
                .toList();
        LoginService.Report report =
                new LoginService.Report(UUID.randomUUID().toString(), "node-1", entries, List.of(), List.of());
        RETRY.run(() -> engine.logins().record(report));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
