package org.chancery.console.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.console.clock.ScriptedCase.day;
import static org.chancery.console.clock.ScriptedCase.end;

import com.microsoft.playwright.Page;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.chancery.console.clock.ScriptedCase.Event;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Texts;
import org.chancery.console.verify.StrangersBrowser;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Cases;
import org.chancery.engine.Deadlines;
import org.chancery.engine.Deadlines.Standing;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineNode;
import org.chancery.engine.Limits;
import org.chancery.engine.trial.Insistence;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Judgement;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.verify.VerifyCommand;
import org.chancery.rules.LegalClock;
import org.chancery.rules.Limit;
import org.chancery.rules.Pause;
import org.chancery.rules.TestCalendar;
import org.chancery.testkit.KeepInFastTier;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays forty cases chronologically on one node, then checks each component that computes deadlines against
 * hand-calculated dates.
 */
@KeepInFastTier("the legal clock: rules, engine, console, verifier and witnesses agree on forty cases")
class ClockCasesIT {

    private static final Actor FOUNDER = new Actor("p-founder", "public", Set.of(Role.APPLICANT), Set.of());
    private static final Actor HEAD = new Actor("p-head", "amr", Set.of(Role.CLERK, Role.SUPERVISOR), Set.of("amr"));
    private static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Role.AUDITOR), Set.of());
    private static final Insistence PATIENT = new Insistence(Duration.ofSeconds(60));
    private static final List<ScriptedCase> CASES = ScriptedCase.all();
    private static final int CHEATED = 0;
    private static final SetClock CLOCK = new SetClock(Instant.parse("2025-01-20T00:00:00Z"));
    private static final Map<Integer, String> NUMBERS = new HashMap<>();
    /** Each case's clock status as its applicant saw it at the scripted time. */
    private static final Map<Integer, Standing> SEEN = new HashMap<>();

    @TempDir
    static Path data;

    private static Quorum quorum;
    private static Engine engine;
    private static StrangersBrowser browser;
    private static Page stranger;

    static List<ScriptedCase> cases() {
        return CASES;
    }

    @BeforeAll
    static void liveThroughThem() throws InterruptedException, IOException {
        quorum = Quorum.start(QuorumConfig.singleMachine("clock.example/main", data));
        engine = EngineNode.start(
                new EngineConfig(
                        "engine-1",
                        new EngineConfig.Database.H2(data.resolve("engine")),
                        CLOCK,
                        List.of(TimedService.bundle(id -> id == CHEATED
                                ? Limits.of("amr", TimedService.MISCOUNTED)
                                : CASES.get(id - 1).limits())),
                        Map.of(),
                        false),
                quorum.ledger(),
                quorum.personKeys());
        CASES.stream()
                .flatMap(one -> one.events().stream())
                .sorted(Comparator.comparing(Event::at))
                .forEach(ClockCasesIT::happen);
        happen(new Event(CHEATED, Instant.parse("2026-12-24T08:00:00Z"), "started", ""));
        long size = engine.ledger().head().size();
        long end = System.nanoTime() + PATIENT.patience().toNanos();
        while (engine.ledger().checkpoint().head().size() < size) {
            assertThat(System.nanoTime()).as("time until a checkpoint").isLessThan(end);
            Thread.sleep(50);
        }
    }

    private static void happen(Event event) {
        CLOCK.set(event.at());
        Deadlines deadlines = engine.workplace().deadlines();
        String number = NUMBERS.get(event.id());
        switch (event.verb()) {
            case "started" ->
                NUMBERS.put(
                        event.id(),
                        PATIENT.on(() -> engine.cases()
                                .start(FOUNDER, TimedService.KEY, Map.of("script", event.id()), "case-" + event.id())));
            case "paused" -> PATIENT.act(() -> deadlines.pause(HEAD, number, event.ground()));
            case "resumed" -> PATIENT.act(() -> deadlines.resume(HEAD, number));
            case "extended" -> PATIENT.act(() -> deadlines.extend(HEAD, number));
            case "closed" -> {
                String task = engine.tasks().inbox(HEAD, number).getFirst().id();
                PATIENT.act(() -> engine.tasks().claim(HEAD, task));
                PATIENT.complete(engine.tasks(), HEAD, task, Map.of());
            }
            case "shows" ->
                SEEN.put(event.id(), deadlines.standing(FOUNDER, number).orElseThrow());
            default -> throw new AssertionError("nobody knows how a case is " + event.verb());
        }
    }

    @AfterAll
    static void close() {
        try (Quorum voters = quorum;
                Engine node = engine;
                StrangersBrowser chromium = browser) {
            assertThat(node.audit(AUDITOR).differences()).isEmpty();
        }
    }

    @Test
    void thereAreForty() {
        assertThat(CASES).hasSize(40);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void theRules(ScriptedCase script) {
        LegalClock legal = TestCalendar.legalClock();
        Limits limits = script.limits();
        List<Pause> pauses = new ArrayList<>();
        int added = 0;
        for (Event event : script.events()) {
            if (event.verb().equals("paused")) {
                Limit longest = limit(limits.grounds().get(event.ground()), 0);
                pauses.add(new Pause(
                        event.at(), legal.end(event.at(), longest, List.of()).at()));
            } else if (event.verb().equals("resumed")) {
                pauses.add(new Pause(pauses.removeLast().from(), event.at()));
            } else if (event.verb().equals("extended")) {
                added = limits.extension();
            }
        }
        Instant from = script.events().getFirst().at();
        Instant statutory =
                legal.end(from, limit(limits.statutory(), added), pauses).at();
        Instant promised = legal.end(from, limit(limits.promised(), 0), pauses).at();
        assertThat(statutory).isEqualTo(end(script.statutory()));
        assertThat(promised.isAfter(statutory) ? statutory : promised).isEqualTo(end(script.promised()));
    }

    private static Limit limit(Limits.Days days, int added) {
        return new Limit(days.count() + added, Limit.Kind.valueOf(days.kind().name()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void theEngine(ScriptedCase script) {
        String number = NUMBERS.get(script.id());
        Cases.Summary summary = engine.cases().view(FOUNDER, number).summary();
        assertThat(summary.promised()).contains(end(script.promised()));
        assertThat(summary.statutory()).contains(end(script.statutory()));
        assertThat(engine.tasks().inbox(HEAD, number))
                .hasSize(summary.ended().isPresent() ? 0 : 1)
                .allSatisfy(task -> assertThat(task.due()).contains(end(script.statutory())));
        assertThat(SEEN.get(script.id()).provisional())
                .isEqualTo(day(script.statutory()).getYear() == 2027);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void theConsole(ScriptedCase script) {
        ClockWords words = new ClockWords(
                new Texts(List.of("org.chancery.console.messages")),
                new OfficeTime(LegalClock.SHANGHAI),
                Texts.ENGLISH);
        Standing seen = SEEN.get(script.id());
        assertThat(words.state(seen) + words.left(seen).map(", "::concat).orElse(""))
                .isEqualTo(script.events().getLast().more());
        assertThat(words.due(seen.promised())).isEqualTo(script.promised() + ", 18:00");
        assertThat(words.due(seen.statutory())).isEqualTo(script.statutory() + ", 18:00");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void theVerifier(ScriptedCase script) throws IOException {
        assertThat(verified(script.id()))
                .contains(
                        "Promised by " + day(script.promised()) + " 18:00:00",
                        "Due by law " + day(script.statutory()) + " 18:00:00",
                        "The recorded deadlines follow");
    }

    /** Seven working days from Thursday 24 December: 25, 28 to 31, then 4 and 5 January. The office wrote the 6th. */
    @Test
    void theVerifierNamesAnOfficeThatMiscounts() throws IOException {
        assertThat(verified(CHEATED))
                .contains(
                        "Due by law 2027-01-05 18:00:00",
                        "DOES NOT FOLLOW",
                        "Days off, according to the entries: 2027-01-01")
                .doesNotContain("The recorded deadlines follow");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    @Tag(Suite.BROWSER)
    @Requires(Tool.CHROMIUM)
    void theVerifierInABrowser(ScriptedCase script) throws IOException {
        assertThat(recounted(script.id()))
                .contains(
                        "Promised by " + withoutWeekday(script.promised()) + " at 18:00:00",
                        "Legal deadline " + withoutWeekday(script.statutory()) + " at 18:00:00",
                        "The recorded deadlines follow");
    }

    private static String withoutWeekday(String day) {
        return day.substring(day.indexOf(' ') + 1);
    }

    @Test
    @Tag(Suite.BROWSER)
    @Requires(Tool.CHROMIUM)
    void theVerifierInABrowserNamesAnOfficeThatMiscounts() throws IOException {
        assertThat(recounted(CHEATED))
                .contains("Legal deadline 5 January 2027 at 18:00:00", "does not follow", "tell them 2027-01-01")
                .doesNotContain("The recorded deadlines follow");
        stranger.screenshot(new Page.ScreenshotOptions()
                .setPath(Path.of("target/screens/page-miscounted.png"))
                .setFullPage(true));
    }

    @Test
    void theLedgerTellsEachCalendarInFullUnderTheHashThatDeadlinesName() {
        String hash = "\"2026\":\"" + TestCalendar.calendar().hash(LocalDate.of(2026, 1, 1)) + '"';
        List<String> records = engine.ledger().leaves(0, engine.ledger().head().size()).stream()
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .filter(record -> record.contains(hash))
                .toList();
        assertThat(records.getFirst()).contains("calendar-set", "2026-01-01", "2026-01-04", "2026-10-07", "2026-10-10");
        assertThat(records.subList(1, records.size()))
                .isNotEmpty()
                .allSatisfy(
                        record -> assertThat(record).contains("\"deadlines\"").doesNotContain("calendar-set"));
    }

    @Test
    void theWitnessesNameThatCaseAndNoOther() {
        assertThat(judged(UnaryOperator.identity())).singleElement().asString().contains("2027-01-06", "2027-01-05");
    }

    @Test
    void theWitnessesNameAPauseByAnotherOffice() {
        assertThat(judged(record -> record.contains("\"clock-paused\"")
                        ? record.replace("\"org\":\"amr\"", "\"org\":\"tax\"")
                        : record))
                .filteredOn(found -> found.toString().contains("is not of amr"))
                .hasSize(15);
    }

    /** @param telling transforms each record before the checker reads it */
    private static List<Judgement> judged(UnaryOperator<String> telling) {
        Judge judge = engine.judge();
        List<Judgement> found = new ArrayList<>();
        for (long leaf = 0; leaf < engine.ledger().head().size(); leaf++) {
            String record = new String(engine.ledger().leaf(leaf).publicPart(), StandardCharsets.UTF_8);
            found.addAll(judge.judge(leaf, telling.apply(record).getBytes(StandardCharsets.UTF_8)));
        }
        return found;
    }

    private static Path page(int id) throws IOException {
        String key = Files.readString(data.resolve("log.vkey")).strip();
        String html = PATIENT.on(() -> engine.cases().page(FOUNDER, NUMBERS.get(id)))
                .html("https://clock.example/verify", key, LegalClock.SHANGHAI);
        return Files.writeString(data.resolve("case-" + id + ".html"), html);
    }

    /** Returns the deadline check shown by the case page when opened from disk. */
    private static String recounted(int id) throws IOException {
        if (browser == null) { // opened on first use, because the tests in the fast tier need no browser
            browser = new StrangersBrowser();
            stranger = browser.page("en", "America/New_York");
        }
        stranger.navigate(page(id).toUri().toString());
        return stranger.locator(".recount").innerText().replaceAll("\\s+", " ");
    }

    /** Returns the output of {@code ./chancery verify} for the case page. */
    private static String verified(int id) throws IOException {
        Path keys = data.resolve("log.vkey");
        Path page = page(id);
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        int code = VerifyCommand.run(Locale.ENGLISH, out, out, List.of(page.toString(), "--key-file", keys.toString()));
        assertThat(code).as(said.toString(StandardCharsets.UTF_8)).isZero();
        return said.toString(StandardCharsets.UTF_8);
    }
}
