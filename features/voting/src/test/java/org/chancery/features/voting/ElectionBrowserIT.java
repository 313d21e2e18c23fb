package org.chancery.features.voting;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.chancery.features.voting.CommunityVote.PATIENCE;
import static org.chancery.features.voting.CommunityVote.ROLL;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.FilePayload;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.chancery.console.BrowserRetry;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.console.account.DemoCredentials;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.features.voting.CommunityVote.Verdict;
import org.chancery.features.voting.ElectionService.Phase;
import org.chancery.features.voting.belenios.Ballot;
import org.chancery.features.voting.belenios.ElectionParameters;
import org.chancery.features.voting.belenios.EncryptedTally;
import org.chancery.features.voting.belenios.MessageCodec;
import org.chancery.features.voting.belenios.VoterCredential;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;

/**
 * Holds the shipped pack's election in browsers, by keyboard alone. Each of the three trustees has a browser, in Chinese or
 * English by turns. One voter uses a phone in Chinese, and the other a computer in English.
 */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class ElectionBrowserIT {

    private static final List<String> TRUSTEES = List.of("civil", "judge", "archivist");
    private static final int MAX_TABS = 60;
    private static final AdvancingClock CLOCK = new AdvancingClock();

    static class ClockConfiguration {
        @Bean
        Clock clock() {
            return CLOCK;
        }
    }

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));
    private final StringBuilder sent = new StringBuilder();
    private final List<Page> trustees = new ArrayList<>();
    private final List<String> codes = new ArrayList<>();
    private ConsoleFixture console;
    private CommunityVote vote;
    private VoterCredential accomplice;

    @TempDir
    Path directory;

    @Test
    void wholeElectionRunsInBrowsersAndVerifiesOffline() throws IOException {
        try (ConsoleFixture started = ConsoleFixture.with(ClockConfiguration.class, directory.resolve("data"))) {
            console = started;
            Engine engine = console.bean(Engine.class);
            ConsoleFixture.awaitWritable(engine);
            Page phone = open("founder", "zh-CN", 360, "elections");
            assertThat(phone.locator(".empty")).hasText("暂无投票。");
            String number = apply(open("official", "zh-CN", 360, "apply/form/e-voting"));
            completeTask("civil", "en", page -> chooseFirst(page, "examination"));
            vote = CommunityVote.ofCase(engine, number);

            generateKey();
            phone.navigate("elections");
            phone.locator("tbody a").waitFor();
            screens.check(phone, "elections", "zh-CN");
            phone.navigate("cases");
            assertThat(phone.locator(".own-votes")).containsText("网络投票");
            screens.check(phone, "own-votes", "zh-CN");
            activate(phone, phone.locator(".own-votes a"));
            assertThat(phone.locator(".election-details")).containsText("居委会一楼");
            assertThat(phone.locator(".notice-note")).containsText("请确认是您本人");
            try (Page unverified = open("trainee", "zh-CN", 360, "elections/" + vote.id())) {
                assertThat(unverified.locator(".notice-note")).containsText("实名认证");
            }
            String counted = castBallots(engine, phone);
            recordPaperVote();
            decrypt();
            Path board = checkPublicPage(counted);

            checkOffline(board, counted);
            checkVoteWithOneOnlineBallot(engine);
            assertThat(sent.toString())
                    .contains("individual_proofs")
                    .doesNotContain(codes)
                    .doesNotContain("choice=", "\"checked\"");
            assertThat(screens.findings()).isEmpty();
            assertThat(console.browserErrors).isEmpty();
        }
    }

    /** Returns the case number. */
    private static String apply(Page page) {
        type(page, "input[id*=c-community]", CommunityVote.COMMUNITY);
        type(page, "textarea[id*=c-explanation]", "旧车棚已停用两年。改建费用约 12 万元。");
        type(page, "input[id*=c-pollingPlace]", "居委会一楼，9:00 至 17:00");
        type(page, "textarea[id*=c-question]", CommunityVote.QUESTION);
        type(page, "input[id*=c-voteName]", CommunityVote.NAME);
        chooseFirst(page, "votingPeriod");
        page.keyboard().press("ArrowUp"); // the last choice is ten minutes
        byte[] decision = "%PDF-1.7 decision".getBytes(StandardCharsets.UTF_8);
        page.locator("input[id*=c-committeeDecision]")
                .setInputFiles(new FilePayload("decision.pdf", "application/pdf", decision));
        Locator next = page.locator(".wizard > .primary");
        activate(page, next);
        assertThat(page.locator(".answers")).containsText("10 分钟");
        Locator number = page.locator(".confirmation .case-number");
        BrowserRetry.until(page, () -> activate(page, next), number);
        return number.textContent();
    }

    private void completeTask(String user, String language, Consumer<Page> fillForm) {
        try (Page page = open(user, language, 1280, "inbox")) {
            activate(page, page.locator(".task-list a:has-text('示范社区口袋公园')"));
            Locator submit = page.locator(".form-panel > .primary");
            BrowserRetry.until(page, () -> activate(page, page.locator("[data-key=claim]")), submit);
            fillForm.accept(page);
            screens.screenshot(page, "task-" + user + "-" + language);
            BrowserRetry.until(page, () -> activate(page, submit), page.locator(".inbox-said .notice-done"));
        }
    }

    private void generateKey() {
        for (String user : TRUSTEES) {
            Page page = open(user, trustees.size() % 2 == 0 ? "zh-CN" : "en", 1280, "inbox");
            Locator turn = page.locator(".trustee-turns a");
            turn.waitFor();
            if (trustees.size() < 2) {
                screens.check(page, "trustee-turn", trustees.isEmpty() ? "zh-CN" : "en");
            }
            turn.press("Enter"); // the layout's slots put it elsewhere in the tab order than in the document
            trustees.add(page);
            assertThat(page.locator("[data-round=CERTIFICATE] .election-code"))
                    .not()
                    .isEmpty();
            codes.add(page.locator(".election-code").textContent());
            if (user.equals("judge")) {
                enterCode(page, "CERTIFICATE", codes.getFirst());
                assertThat(page.locator("chancery-trustee [role=alert]")).containsText("not the code shown");
            }
            doRound(trustees.size() - 1, "CERTIFICATE");
        }
        enterCode(trustees.get(1), "POLYNOMIAL", codes.getFirst());
        assertThat(trustees.get(1).locator("chancery-trustee [role=alert]")).containsText("not your seat’s code");
        assertThat(trustees.get(1).locator(".trustee-ballots")).containsText("12 voters");
        assertBrowserRefuses("POLYNOMIAL", "would not keep the ballots secret", "p => p.input.rules.minimum = 1");
        assertBrowserRefuses("POLYNOMIAL", "would not keep the ballots secret", "p => p.input.context.threshold = 1");
        endSession(trustees.get(1));
        enterCode(trustees.get(1), "POLYNOMIAL", codes.get(1));
        assertThat(trustees.get(1).locator("chancery-trustee [role=alert]"))
                .containsText("reloaded. Nothing was sent.");
        screens.check(trustees.get(1), "trustee-interrupted", "en");
        for (String round : List.of("POLYNOMIAL", "PUBLIC_KEY")) {
            String fingerprint = trustees.getFirst()
                    .locator("[data-round=" + round + "] .election-code:not(:empty)")
                    .textContent();
            for (int seat = 0; seat < TRUSTEES.size(); seat++) {
                assertThat(trustees.get(seat).locator("[data-round=" + round + "] .election-code"))
                        .hasText(fingerprint);
                if (seat == 1 && round.equals("PUBLIC_KEY")) {
                    assertBrowserRefuses(round, "The data from trustee 3 is not valid", """
                            async panel => {
                              const all = JSON.parse(await panel.$server.loadPolynomials()).map(JSON.parse);
                              all[2].secrets[1] = all[0].secrets[1];
                              panel.$server.loadPolynomials = async () => JSON.stringify(all.map(one => JSON.stringify(one)));
                            }""");
                }
                doRound(seat, round);
            }
        }
        vote.awaitPhase(Phase.OPEN);
    }

    /** The user stays signed in, so the next call makes the page reload. */
    private static void endSession(Page page) {
        page.locator("chancery-booth, chancery-trustee .election-code:not(:empty)")
                .waitFor();
        page.context()
                .addCookies(page.context().cookies().stream()
                        .filter(cookie -> cookie.name.equals("JSESSIONID"))
                        .map(cookie -> new Cookie(cookie.name, "ENDED")
                                .setDomain(cookie.domain)
                                .setPath(cookie.path))
                        .toList());
    }

    private void doRound(int seat, String round) {
        Page page = trustees.get(seat);
        page.locator("[data-round=" + round + "] .election-code:not(:empty)").waitFor();
        if (seat < 2 && !round.equals("PUBLIC_KEY")) {
            screens.check(page, "trustee-" + round, seat == 0 ? "zh-CN" : "en");
        }
        enterCode(page, round, codes.get(seat));
        assertThat(page.locator("[data-round=" + round + "]")).hasCount(0);
        assertThat(page.locator(".notice-done")).isVisible();
    }

    private static void enterCode(Page page, String round, String code) {
        page.locator("[data-round=" + round + "] .election-code:not(:empty)").waitFor();
        type(page, "#trustee-code", code);
        page.keyboard().press("Enter");
    }

    /** Returns the tracking code of the one ballot from a browser that will count. */
    private String castBallots(Engine engine, Page phone) throws IOException {
        AccountService accounts = engine.service(AccountService.class);

        Actor neighbour = TestActors.person(DemoCredentials.personId("neighbour"), "public", Actor.Role.APPLICANT);
        accounts.provision(List.of(UserAccount.of(
                neighbour,
                "neighbour",
                Map.of("und", "Neighbour"),
                accounts.findByUsername("founder").orElseThrow().credentials().passwordHash())));
        TestActors.verify(engine, neighbour, "Neighbour", ROLL.get(1));
        phone.reload();
        phone.waitForFunction("() => Boolean(customElements.get('chancery-booth'))");
        confirmSecondFactor(phone);
        activate(phone, phone.locator("[data-action=review] button"));
        assertThat(phone.locator("[data-action=review] [role=alert]")).hasText("请选择一个选项或弃权。");
        String replaced = cast(phone, 2, "弃权", "zh-CN");
        activate(phone, phone.locator(".booth-done button"));
        String counted = cast(phone, 1, "不同意 / No", "");
        assertThat(counted).isNotEqualTo(replaced);

        Page computer = open("neighbour", "en", 1280, "elections/" + vote.id());
        computer.waitForFunction("() => Boolean(customElements.get('chancery-booth'))");
        endSession(computer);
        assertBallotIsNotSent(computer, "review");
        confirmSecondFactor(computer);
        cast(computer, 0, "同意 / Yes", "en");
        computer.reload();
        assertThat(computer.locator(".notice-note")).containsText("A ballot has been cast in your name");
        computer.waitForFunction("() => Boolean(customElements.get('chancery-booth'))");
        assertThat(computer.locator("[data-action=review] [role=alert]")).isEmpty();
        computer.context().clearCookies();
        assertBallotIsNotSent(computer, "cast");

        accomplice = new VoterCredential(
                vote.id(), vote.elections().enterBooth(vote.voter(2), vote.id()).credential());
        Files.readAllLines(Path.of("../../process-models/e-voting/demo/voters.csv")).stream()
                .skip(3)
                .forEach(row -> vote.simulator().vote(vote.simulator().voter(row.split(",")[0]), 1));
        return counted;
    }

    /** @param form where the message appears */
    private void assertBallotIsNotSent(Page page, String form) {
        int before = vote.board().turnout().ballots();
        chooseOption(page, 0);
        activate(page, page.locator("[data-action=review] button"));
        activate(page, page.locator("[data-action=cast] .primary"));
        assertThat(page.locator("[data-action=" + form + "] [role=alert]")).containsText("your ballot was not sent");
        assertThat(vote.board().turnout().ballots()).isEqualTo(before);
        screens.screenshot(page, "booth-interrupted-" + form);
    }

    private void confirmSecondFactor(Page page) {
        activate(page, page.locator("#second-factor-demo"));
        assertThat(page.locator(".second-factor")).hasCount(0);
    }

    private static void chooseOption(Page page, int position) {
        tabTo(page, page.locator("input[name=choice]").first());
        page.keyboard().press("Space");
        for (int i = 0; i < position; i++) {
            page.keyboard().press("ArrowDown");
        }
    }

    /** @param language in which to check each screen; empty for none */
    private String cast(Page page, int position, String label, String language) {
        Consumer<String> check = name -> {
            if (!language.isEmpty()) {
                screens.check(page, name, language);
            }
        };
        chooseOption(page, position);
        check.accept("booth");
        activate(page, page.locator("[data-action=review] button"));
        assertThat(page.locator(".booth-choice")).hasText(label);
        check.accept("booth-confirm");
        activate(page, page.locator("[data-action=cast] .primary"));
        assertThat(page.locator("chancery-booth")).hasAttribute("data-state", "done");
        assertThat(page.locator("input:checked[name=choice]")).hasCount(0);
        check.accept("booth-done");
        return page.locator(".notice-done .election-code").textContent();
    }

    private void recordPaperVote() {
        Page clerk = trustees.getFirst();
        for (String identifiers : List.of(ROLL.get(1) + "\n" + CommunityVote.STRANGER, ROLL.get(1))) {
            type(clerk, "#paper-voters", identifiers);
            clerk.keyboard().press("Tab");
            clerk.keyboard().press("Enter");
            assertThat(clerk.locator(".election")).containsText(identifiers.contains("\n") ? "请更正或删除：2" : "名单已保存");
        }
        screens.check(clerk, "paper-voters", "zh-CN");
        Page checker = open("audit", "en", 1280, "elections/" + vote.id());
        type(checker, "#paper-voters", ROLL.get(1));
        checker.keyboard().press("Tab");
        checker.keyboard().press("Enter");
        assertThat(checker.locator(".notice-done")).containsText("Confirmed: 1");
        screens.check(checker, "paper-voters", "en");
        try (Page voter = open("neighbour", "en", 1280, "elections/" + vote.id())) {
            assertThat(voter.locator("chancery-booth")).containsText("recorded as having voted on paper");
            screens.check(voter, "booth-on-paper", "en");
        }
        CLOCK.advance(CommunityVote.PERIOD);
        completeTask("civil", "zh-CN", page -> {
            type(page, "input[id*=c-paperYes]", "0");
            type(page, "input[id*=c-paperNo]", "0");
            type(page, "input[id*=c-paperBlank]", "0");
        });
        completeTask("audit", "en", page -> chooseFirst(page, "countCheck"));
    }

    /** Makes the second trustee's page behave as if the server had sent false data. */
    private void assertBrowserRefuses(String round, String message, String tampering) {
        Page page = trustees.get(1);
        page.locator("[data-round=" + round + "]:has(.election-code:not(:empty))")
                .evaluate(tampering);
        enterCode(page, round, codes.get(1));
        assertThat(page.locator("chancery-trustee [role=alert]")).containsText(message);
        page.reload();
    }

    private void decrypt() {
        assertBrowserRefuses( // 2 is not in the group
                "DECRYPTION",
                "does not match the key ceremony",
                "panel => panel.input.tally = panel.input.tally.replace(/\\d+/, '2')");
        assertThat(trustees.get(1).locator(".trustee-ballots"))
                .containsText("counted: 11. Replaced by a paper vote: 1. The minimum is 5");
        checkFalseTallies();
        for (int seat : new int[] {1, 2}) {
            assertThat(vote.board().outcome()).isEmpty();
            doRound(seat, "DECRYPTION");
        }
        vote.awaitPhase(Phase.DECIDED);
        assertThat(trustees.getFirst().locator(".trustee-turns a")).hasCount(0);
        Page voter = open("founder", "en", 360, "cases");
        assertThat(voter.locator(".own-votes")).containsText("Result: Adopted");
        activate(voter, voter.locator(".own-votes a"));
        assertThat(voter.locator(".election")).containsText("12 of 12 voters took part");
        screens.check(voter, "result", "en");
        console.closePages();
    }

    private void checkFalseTallies() {
        ElectionParameters election = ElectionParameters.parse(vote.board().parameters());
        List<String> all = vote.elections().listCountedBallots(CommunityVote.CLERK, vote.id(), 0);
        List<String> one = all.subList(0, 1);
        List<String> five = all.subList(0, 5); // too few, because a paper vote has replaced a ballot
        List<String> allButOne = all.subList(1, all.size());
        VoterCredential stranger = VoterCredential.derive(vote.id(), new byte[32]);
        List<String> withStranger = new ArrayList<>(all);
        withStranger.add(
                Ballot.create(election, stranger, List.of(List.of(0, 1, 0))).text());
        List<String> weighted = new ArrayList<>(all);
        weighted.set(
                1,
                Ballot.create(election, accomplice, List.of(List.of(0, 100, 0))).text());
        String invalid = "not the sum of valid ballots";

        assertBrowserRefuses("DECRYPTION", "too few ballots", offer(one, one, "p.input.overridden = 0"));
        assertBrowserRefuses("DECRYPTION", "too few ballots", offer(five, five, ""));
        assertBrowserRefuses("DECRYPTION", "does not match the key", offer(all, all, "p.input.rules.minimum = 6"));
        assertBrowserRefuses("DECRYPTION", "does not match the key", offer(all, all, "delete p.input.rules"));
        assertBrowserRefuses("DECRYPTION", invalid, offer(all, one, ""));
        assertBrowserRefuses("DECRYPTION", invalid, offer(one, one, "p.input.counted = 11"));
        List<String> copies = Collections.nCopies(all.size(), all.getFirst());
        assertBrowserRefuses("DECRYPTION", invalid, offer(copies, copies, ""));
        assertBrowserRefuses("DECRYPTION", invalid, offer(weighted, weighted, ""));
        assertBrowserRefuses("DECRYPTION", invalid, offer(withStranger, withStranger, ""));
        assertBrowserRefuses("DECRYPTION", invalid, offer(withStranger, withStranger, """
                const roll = [...JSON.parse(await p.$server.loadCredentials()), '%s'];
                p.$server.loadCredentials = async () => JSON.stringify(roll)""".formatted(
                        MessageCodec.fingerprint(stranger.publicKey().toString()))));

        // The server keeps the true decryption without recording it, and then asks for all ballots but one.
        assertBrowserRefuses("DECRYPTION", "did not work", "p => { p.$server.submit = () => Promise.reject(); }");
        assertBrowserRefuses("DECRYPTION", "already decrypted", offer(allButOne, allButOne, "p.input.overridden = 0"));
    }

    /** Returns a script with which a trustee's page gets these ballots, and the sum of others as their tally. */
    private String offer(List<String> ballots, List<String> summed, String more) {
        EncryptedTally tally =
                EncryptedTally.empty(ElectionParameters.parse(vote.board().parameters()));
        for (String ballot : summed) {
            tally = tally.plus(Ballot.parse(ballot).choices());
        }
        return """
                async p => {
                  const ballots = %s;
                  p.input.tally = JSON.stringify(%s);
                  p.input.counted = ballots.length;
                  p.$server.loadBallots = async page => JSON.stringify(page ? [] : ballots);
                  %s
                }""".formatted(MessageCodec.write(ballots), MessageCodec.write(tally), more);
    }

    private void checkVoteWithOneOnlineBallot(Engine engine) {
        CommunityVote small = CommunityVote.begin(engine).open();
        String code = small.simulator().vote(small.voter(2), 1);
        CLOCK.advance(CommunityVote.PERIOD);
        small.countPaper(0, 0, 0);
        small.awaitPhase(Phase.DECIDED);

        Page voter = open("founder", "zh-CN", 360, "elections/" + small.id());
        assertThat(voter.locator(".election")).containsText("参加人数不足");
        screens.check(voter, "void", "zh-CN");
        Page visitor = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
        visitor.navigate("transparency/elections/" + small.id() + "?code=" + URLEncoder.encode(code, UTF_8));
        assertThat(visitor.locator(".election")).containsText("This ballot stays encrypted");
        assertThat(visitor.locator(".election")).containsText("they were not decrypted");
        screens.check(visitor, "board-void", "en");
    }

    private Path checkPublicPage(String counted) throws IOException {
        Page page = null;
        for (String language : List.of("zh-CN", "en")) {
            page = console.openAnonymous(language, ColorScheme.LIGHT, 1280, 800);
            page.navigate("transparency/elections");
            activate(page, page.locator("tbody a"));
            tabTo(page, page.locator("#code"));
            page.keyboard().insertText(counted);
            page.keyboard().press("Enter");
            assertThat(page.locator(".notice-done")).isVisible();
            assertThat(page.locator("tbody").first().locator("strong")).hasText(new String[] {"10", "1", "0"});
            screens.check(page, "board", language);
        }
        assertThat(page.locator(".notice-done")).containsText("This ballot is counted");
        assertThat(page.locator(".election")).containsText("12 of 12 voters took part");
        assertThat(page.locator(".election")).containsText("could not be counted in secret: 1");
        assertThat(page.request()
                        .get(page.locator("tbody a").last().getAttribute("href"))
                        .text())
                .contains("overall_proof");
        Files.write(
                directory.resolve("log.policy"),
                page.request().get("log.policy").body());
        CLOCK.advance(Duration.ofMinutes(1)); // until the next anchor
        Page visitor = page;
        APIResponse download = await().atMost(PATIENCE)
                .pollInSameThread()
                .until(
                        () -> visitor.request().get("transparency/elections/" + vote.id() + "/files/board"),
                        APIResponse::ok);
        return Files.write(directory.resolve("election.board"), download.body());
    }

    private void checkOffline(Path board, String counted) throws IOException {
        Path policy = directory.resolve("log.policy");
        Verdict verdict = CommunityVote.verify(board, "--policy", policy, "--tracking-code", counted);
        assertThat(verdict.output())
                .startsWith("VALID: ")
                .contains("is counted", "2 of 3", "minimum of 5", "No: 1 (1 online, 0 on paper)", "left unopened: 1");
        assertThat(verdict.exitCode()).isZero();
        assertThat(CommunityVote.verify(board, "--policy", policy, "--tracking-code", "other")
                        .exitCode())
                .isOne();

        // The first ballot was replaced, so only the ledger can show that it is missing.
        List<String> lines = Files.readAllLines(board);
        int first = lines.indexOf(lines.stream()
                .filter(line -> line.contains(" BALLOT "))
                .findFirst()
                .orElseThrow());
        for (Consumer<List<String>> forgery : List.<Consumer<List<String>>>of(
                copy -> copy.remove(first),
                copy -> copy.add(first, copy.get(first)),
                copy -> copy.set(first, copy.get(first + 1)),
                copy -> copy.set(1, copy.get(1).replace("\\\"counts\\\":[[0,10,1]]", "\\\"counts\\\":[[0,11,0]]")))) {
            List<String> copy = new ArrayList<>(lines);
            forgery.accept(copy);
            if (!copy.get(1).equals(lines.get(1))) { // the receipt now has the false result too
                copy.set(copy.size() - 1, copy.getLast().replace("[[0,10,1]]", "[[0,11,0]]"));
            }
            Verdict forged =
                    CommunityVote.verify(Files.write(directory.resolve("forged.board"), copy), "--policy", policy);
            assertThat(forged.output()).startsWith("NOT VALID: The entries are not proven");
            assertThat(forged.exitCode()).isOne();
        }
    }

    private Page open(String user, String language, int width, String path) {
        Page page = console.openAs(user, language, ColorScheme.LIGHT, width, 800);
        page.onRequest(request -> sent.append(request.url()).append(request.postData()));
        page.navigate(path);
        return page;
    }

    private static void type(Page page, String selector, String text) {
        tabTo(page, page.locator(selector));
        page.keyboard().press("Control+a");
        page.keyboard().insertText(text);
    }

    private static void chooseFirst(Page page, String field) {
        tabTo(page, page.locator("input[id*=c-" + field + "]").first());
        page.keyboard().press("Space");
    }

    private static void activate(Page page, Locator target) {
        tabTo(page, target);
        page.keyboard().press("Enter");
    }

    /** Presses Tab or Shift+Tab until the target has the focus. */
    private static void tabTo(Page page, Locator target) {
        target.waitFor();
        for (int presses = 0; presses < MAX_TABS; presses++) {
            String key = (String) target.evaluate("""
                    target => target === document.activeElement ? '' :
                      target.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING ? 'Shift+Tab' : 'Tab'""");
            if (key.isEmpty()) {
                return;
            }
            page.keyboard().press(key);
        }
        throw new AssertionError("the keyboard does not reach " + target);
    }
}
