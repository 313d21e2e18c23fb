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
import org.chancery.engine.Actor;
import org.chancery.engine.Drafts;
import org.chancery.engine.Duties;
import org.chancery.engine.Edition;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.Erasures;
import org.chancery.engine.Logins;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Operations;
import org.chancery.engine.Ratings;
import org.chancery.engine.Workplace;
import org.chancery.engine.trial.Insistence;
import org.springframework.context.annotation.Bean;

/** Populates a node so that every screen has data to show. */
final class BusyOffice {

    private static final Insistence PATIENT = new Insistence(Duration.ofSeconds(60));
    private static final String REMARK = "住所证明与申请不符";

    /** Provides a clock that runs from a Monday morning and can be advanced. */
    static class Calendar {

        private volatile Duration offset = Duration.between(Instant.now(), Instant.parse("2026-11-16T01:00:00Z"));

        @Bean
        Clock clock() {
            InstantSource now = () -> Instant.now().plus(offset);
            return now.withZone(ZoneOffset.UTC);
        }
    }

    private final Office office;
    private final Engine engine;
    private final Workplace workplace;

    /** Case numbers. */
    final String registered;

    final String refused;
    final String examined;

    /** The id of the task that the registrar claimed in the case under examination. */
    final String task;

    /** The URL query for a business registration draft in which a changed threshold leaves a gap. */
    final String draft;

    /** @param office must be started with a {@link Calendar} */
    BusyOffice(Office office) {
        this.office = office;
        engine = office.part(Engine.class);
        workplace = engine.workplace();
        FiledCase.file(office, "乌鲁木齐胡杨软件有限公司");
        Calendar calendar = office.part(Calendar.class);
        calendar.offset = calendar.offset.plusDays(7); // makes the first case overdue
        registered = FiledCase.rejectedByTheBank(office).number();
        refused = FiledCase.refused(office).number();
        examined = FiledCase.file(office, "乌鲁木齐云杉软件有限公司");
        task = engine.tasks().inbox(actor("registrar"), examined).getFirst().id();
        examine();
        afterTheRefusal();
        retryInVain();
        deployAnotherVersion();
        FiledCase.file(office, "乌鲁木齐白杨软件有限公司");
        draft = "?draft=" + moveAThreshold();
        logIn();
    }

    private String moveAThreshold() {
        Drafts drafts = engine.workbench().drafts();
        Actor analyst = actor("analyst");
        String id = PATIENT.on(() -> drafts.begin(analyst, new Edition.Deployed("est", 2), "P01-2027"));
        Edition.Drafted first = new Edition.Drafted(id, 1);
        ModelFiles files = drafts.files(analyst, first);
        String table = "est-invoice-quota.dmn";
        Map<String, String> moved = Map.of(table, files.texts().get(table).replace("&lt; 40", "&lt; 30"));
        Set<String> others = new HashSet<>(files.ending(ModelFiles.SCENARIO).keySet());
        others.removeAll(Set.of("usual.scenario", "minor.scenario"));
        PATIENT.act(() -> drafts.save(analyst, first, moved, others));
        return id;
    }

    private Actor actor(String name) {
        return FiledCase.actor(office, name);
    }

    private void examine() {
        Actor clerk = actor("registrar");
        Actor colleague = actor("registrar2");
        PATIENT.act(() -> engine.tasks().claim(clerk, task));
        PATIENT.act(() -> workplace.papers().attach(clerk, examined, "示范路88号.pdf", bytes("%PDF-1.7 lease")));
        PATIENT.act(() -> workplace.papers().comment(colleague, examined, REMARK + " @registrar", List.of(clerk)));
        Instant tomorrow = office.part(Clock.class).instant().plus(Duration.ofDays(1));
        Duties.Cover cover = new Duties.Cover(
                clerk.personId(), colleague.personId(), tomorrow, tomorrow.plus(Duration.ofDays(7)), Set.of());
        PATIENT.act(() -> workplace.duties().substitute(clerk, cover));
    }

    private void afterTheRefusal() {
        Actor founder = actor("founder");
        PATIENT.act(() -> workplace.ratings().rate(founder, refused, Ratings.Grade.DISSATISFIED, REMARK, ""));
        Actor officer = actor("officer");
        String person = engine.erasures().persons(officer, refused).getLast().id();
        PATIENT.act(() -> engine.erasures().request(officer, refused, person, Erasures.Ground.PERSON_REQUEST, true));
    }

    private void retryInVain() {
        Map<String, byte[]> files = Map.of(
                "print.bpmn", bytes(WorkshopIT.PRINT),
                "apply.form", bytes(WorkshopIT.APPLY),
                "print_zh_CN.properties", bytes("title=补领营业执照\nelement.press=打印执照"),
                "print_en.properties", bytes("title=A further copy of a licence\nelement.press=Print the licence"));
        PATIENT.act(() -> engine.models().deploy(actor("analyst"), "print", files));
        PATIENT.act(() -> engine.cases().start(actor("founder"), "print", Map.of("copies", "two"), "copy"));
        Operations operations = workplace.operations();
        Actor operator = actor("operator");
        String cause = await().atMost(Duration.ofSeconds(60))
                .until(() -> operations.causes(operator), causes -> !causes.isEmpty())
                .getFirst()
                .id();
        Operations.DryRun shown = operations.dryRun(operator, Operations.Request.retry(cause));
        String batch = UUID.randomUUID().toString();
        PATIENT.act(() -> operations.order(operator, batch, shown, Operations.Ground.FAULT_SOUGHT));
    }

    private void deployAnotherVersion() {
        Map<String, byte[]> files = new HashMap<>(office.part(EngineConfig.class).services().stream()
                .filter(service -> service.name().equals("est"))
                .findFirst()
                .orElseThrow()
                .resources());
        files.put("est.bpmn", bytes(new String(files.get("est.bpmn"), UTF_8).replace("\"PT8H\"", "\"PT6H\"")));
        PATIENT.act(() -> engine.models().deploy(actor("analyst"), "est", files));
    }

    /** Records logins directly, because the fixture's real logins are flushed only on close. */
    private void logIn() {
        String person = actor("registrar").personId();
        Instant now = office.part(Clock.class).instant();
        List<Logins.Entry> entries = Stream.of(Logins.Outcome.REFUSED, Logins.Outcome.BLOCKED)
                .map(how -> new Logins.Entry(now, Logins.Way.PASSWORD, how, person, "192.168.100.0/24", "", 3))
                .toList();
        Logins.Report report = new Logins.Report(UUID.randomUUID().toString(), "node-1", entries, List.of(), List.of());
        PATIENT.act(() -> workplace.logins().note(report));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
