package org.chancery.console.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.servlet.http.Cookie;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Logins.Outcome;
import org.chancery.engine.Logins.Report;
import org.chancery.engine.Logins.Way;
import org.chancery.engine.trial.TrialLine;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockHttpSession;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.authentication.session.SessionAuthenticationException;

/** A person whose node dies, before two nodes of one group. */
class LastingLoginTest {

    private static final Duration LIFETIME = Duration.ofMinutes(30);
    private static final Duration LONGEST = Duration.ofHours(12);

    @TempDir
    Path data;

    private volatile Instant now = Instant.parse("2026-12-18T01:00:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    private final Sealed cipher = new Sealed();
    private final Map<String, UnaryOperator<byte[]>> answerers = new ConcurrentHashMap<>();
    private final List<String> waited = new ArrayList<>();

    /** What only the group can read. */
    static final class Sealed implements GroupCipher {
        private final Map<String, byte[]> parts = new HashMap<>();
        private final Set<String> old = new HashSet<>();

        @Override
        public List<String> generations() {
            return List.of("1");
        }

        @Override
        public List<Renewal> renewals() {
            return List.of();
        }

        @Override
        public byte[] seal(UUID recordId, byte[] plain) {
            byte[] name = UUID.randomUUID().toString().getBytes();
            parts.put(recordId + new String(name), plain);
            return name;
        }

        @Override
        public boolean isNewest(byte[] sealed) {
            return !old.contains(new String(sealed));
        }

        @Override
        public byte[] open(UUID recordId, byte[] sealed) {
            return Optional.ofNullable(parts.get(recordId + new String(sealed)))
                    .orElseThrow(() -> new LedgerException.Unreadable("altered", null));
        }
    }

    /** The line of one node to the other one. */
    private static final class Line extends TrialLine {
        private final CompletableFuture<Void> told;

        Line(String self, Map<String, UnaryOperator<byte[]>> answerers, CompletableFuture<Void> told) {
            super(self, answerers);
            this.told = told;
        }

        @Override
        public byte[] ask(String member, String topic, byte[] question, Duration patience) {
            byte[] answer = super.ask(member, topic, question, patience);
            if (topic.equals("signed-out")) {
                told.complete(null);
            }
            return answer;
        }
    }

    private final CompletableFuture<Void> told = new CompletableFuture<>();

    private final List<Report> recorded = new ArrayList<>();
    private final LoginJournal journal = new LoginJournal(recorded::add, "voter", clock);
    private final Map<String, OpenLogins> open = new HashMap<>();
    private Guests guests = GuestsTest.guests(GuestsTest.CITIZENS);
    private int atOnce;

    private LastingLogin node(String name, Accounts accounts, boolean demo) {
        OtherNodes others =
                new OtherNodes(Optional.of(new Line(name, answerers, told)), () -> List.of("voter-1", "voter-2"));
        EndedLogins ended = new EndedLogins(others, this::endIsRecorded, clock, LIFETIME);
        LoginTickets tickets = new LoginTickets(
                cipher, accounts, guests, ended, clock, new LoginTickets.Limits(LIFETIME, LONGEST), demo);
        open.put(name, new OpenLogins(tickets, others, journal, atOnce));
        return new LastingLogin(tickets, open.get(name), journal, () -> waited.add(name));
    }

    private boolean endIsRecorded(UUID login) {
        return recorded.stream()
                .flatMap(report -> report.entries().stream())
                .anyMatch(entry -> entry.login().equals(login.toString()) && entry.outcome() != Outcome.SIGNED_IN);
    }

    private Accounts accounts(Account... known) {
        Accounts accounts = new Accounts(data.resolve(UUID.randomUUID().toString()));
        accounts.put(List.of(known));
        return accounts;
    }

    private static Account liu(String hash, boolean demo) {
        return new Account("liu", hash, "p-liu", Map.of(), "tax", Set.of(Role.CLERK), Set.of("tax"), demo);
    }

    @AfterEach
    void leave() {
        SecurityContextHolder.clearContext();
    }

    /** One request, and what the browser then has. */
    private static MockHttpServletResponse ask(
            LastingLogin node, String method, String kind, MockHttpSession session, Cookie... cookies)
            throws Exception {
        MockHttpServletRequest request = new MockHttpServletRequest(method, "/inbox");
        request.setCookies(cookies);
        if (session != null) {
            request.setSession(session);
        }
        if (kind.isEmpty()) {
            request.addHeader("Accept", "text/html,*/*;q=0.8");
        } else {
            request.setParameter("v-r", kind);
        }
        MockHttpServletResponse response = new MockHttpServletResponse();
        node.doFilter(request, response, new MockFilterChain());
        return response;
    }

    private static Cookie ticket(MockHttpServletResponse response) {
        return response.getCookie(LastingLogin.TICKET);
    }

    private static void signIn(Account account) {
        SignedIn person = new SignedIn(account);
        SecurityContextHolder.getContext()
                .setAuthentication(
                        UsernamePasswordAuthenticationToken.authenticated(person, null, person.getAuthorities()));
    }

    /** Signs in with a password. */
    private Cookie signedIn(LastingLogin node, Account account, MockHttpSession session) {
        return signedIn(node, new SignedIn(account), session);
    }

    private Cookie signedIn(LastingLogin node, SignedIn person, MockHttpSession session) {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", "/login");
        request.setSession(session);
        MockHttpServletResponse response = new MockHttpServletResponse();
        SecurityRules.afterTheForm(node)
                .onAuthentication(
                        UsernamePasswordAuthenticationToken.authenticated(person, null, List.of()), request, response);
        return ticket(response);
    }

    private static Optional<String> whoIsIn(LastingLogin node, Cookie ticket) throws Exception {
        SecurityContextHolder.clearContext();
        ask(node, "GET", "", null, ticket);
        return SignedIn.find().map(SignedIn::getUsername);
    }

    @Test
    void anotherNodeKnowsThePersonAndGivesThemASessionThatNobodyKnew() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin first = node("voter-1", accounts(liu), false);
        LastingLogin second = node("voter-2", accounts(liu), false);
        Cookie ticket = signedIn(first, liu, new MockHttpSession());
        assertThat(ticket.isHttpOnly()).isTrue();
        assertThat(ticket.getPath()).isEqualTo("/");
        assertThat(ticket.getAttribute("SameSite")).isEqualTo("Lax");
        assertThat(ticket.getMaxAge()).isEqualTo(-1);

        MockHttpSession planted = new MockHttpSession();
        ask(second, "GET", "", planted, ticket);
        assertThat(SignedIn.current().account()).isEqualTo(liu);
        assertThat(planted.isInvalid()).isTrue();
        assertThat(waited).containsExactly("voter-2");
    }

    /** A node that was removed, or whoever has its disk, could still make log-ins under the key of before. */
    @Test
    void aTicketOfBeforeTheGroupsKeyWasRenewedLetsNobodyIn() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin first = node("voter-1", accounts(liu), false);
        LastingLogin second = node("voter-2", accounts(liu), false);
        Cookie ticket = signedIn(first, liu, new MockHttpSession());
        assertThat(whoIsIn(second, ticket)).contains("liu");
        cipher.parts.keySet().forEach(part -> cipher.old.add(part.substring(part.length() - 36)));
        assertThat(whoIsIn(second, ticket)).isEmpty();
    }

    @Test
    void anOpenPageHearsThatItsSessionHasEndedAndAsksForItselfAnew() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin node = node("voter-1", accounts(liu), false);
        Cookie ticket = signedIn(node, liu, new MockHttpSession());
        for (String kind : List.of("uidl", "heartbeat", "push")) {
            ask(node, kind.equals("uidl") ? "POST" : "GET", kind, null, ticket);
            assertThat(SignedIn.find()).as(kind).isEmpty();
        }
        MockHttpServletRequest style = new MockHttpServletRequest("GET", "/lumo/lumo.css");
        style.setCookies(ticket);
        style.addHeader("Accept", "text/css,*/*;q=0.1");
        MockHttpServletResponse response = new MockHttpServletResponse();
        node.doFilter(style, response, new MockFilterChain());
        assertThat(response.getCookies()).isEmpty();
    }

    @Test
    void itLastsAsLongAsASessionWouldAndOnlyThePersonsOwnActsRenewIt() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin node = node("voter-1", accounts(liu), false);
        MockHttpSession session = new MockHttpSession();
        Cookie first = signedIn(node, liu, session);
        signIn(liu);
        assertThat(ticket(ask(node, "POST", "uidl", session, first))).isNull(); // once a minute is enough
        now = now.plus(Duration.ofMinutes(20));
        assertThat(ticket(ask(node, "POST", "heartbeat", session, first))).isNull();
        assertThat(ticket(ask(node, "GET", "push", session, first))).isNull();
        Cookie second = ticket(ask(node, "POST", "uidl", session, first));

        now = now.plus(Duration.ofMinutes(11));
        assertThat(whoIsIn(node, first)).isEmpty();
        assertThat(whoIsIn(node, second)).contains("liu");
        now = now.plus(LIFETIME);
        assertThat(whoIsIn(node, second)).isEmpty();
    }

    @Test
    void nobodyComesInWhoCouldNotSignInNow() throws Exception {
        Account liu = liu("hash", false);
        Cookie ticket = signedIn(node("voter-1", accounts(liu), false), liu, new MockHttpSession());
        assertThat(whoIsIn(node("voter-2", accounts(liu), false), ticket)).contains("liu");
        assertThat(whoIsIn(node("voter-2", accounts(liu("changed", false)), false), ticket))
                .isEmpty();
        assertThat(whoIsIn(node("voter-2", accounts(), false), ticket)).isEmpty();
        assertThat(whoIsIn(node("voter-2", accounts(liu("hash", true)), false), ticket))
                .isEmpty();
        Cookie forged = new Cookie(LastingLogin.TICKET, Base64.getUrlEncoder().encodeToString(new byte[60]));
        assertThat(whoIsIn(node("voter-2", accounts(liu), false), forged)).isEmpty();
        assertThat(whoIsIn(node("voter-2", accounts(liu), false), new Cookie(LastingLogin.TICKET, "!")))
                .isEmpty();

        // an account without its mark, as old files have it: the published password let it in in the demo alone
        Cookie demo = signedIn(node("voter-1", accounts(liu), true), liu, new MockHttpSession());
        assertThat(whoIsIn(node("voter-2", accounts(liu), true), demo)).contains("liu");
        assertThat(whoIsIn(node("voter-2", accounts(liu), false), demo)).isEmpty();
    }

    @Test
    void whoSignsOutIsOutAtEveryNodeAlsoForACopyOfTheCookie() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin first = node("voter-1", accounts(liu), false);
        LastingLogin second = node("voter-2", accounts(liu), false);
        MockHttpSession left = new MockHttpSession();
        Cookie ticket = signedIn(first, liu, left);

        MockHttpServletRequest request = new MockHttpServletRequest("POST", "/");
        request.setCookies(ticket);
        MockHttpServletResponse response = new MockHttpServletResponse();
        second.logout(request, response, null);
        assertThat(ticket(response).getMaxAge()).isZero();
        assertThat(response.getCookie(LastingLogin.SIGN).getMaxAge()).isZero();
        told.get(60, TimeUnit.SECONDS);

        assertThat(whoIsIn(second, ticket)).isEmpty();
        assertThat(whoIsIn(first, ticket)).isEmpty();
        signIn(liu); // as the session that the first node still has says
        ask(first, "POST", "uidl", left);
        assertThat(left.isInvalid()).isTrue();
        assertThat(SignedIn.find()).isEmpty();
    }

    @Test
    void heartbeatsKeepNoSessionAndActsKeepNoneForEver() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin node = node("voter-1", accounts(liu), false);
        MockHttpSession idle = new MockHttpSession();
        MockHttpSession busy = new MockHttpSession();
        signedIn(node, liu, idle);
        Cookie ticket = signedIn(node, liu, busy);
        Instant end = now.plus(LONGEST);
        for (now = now.plusSeconds(1200); now.isBefore(end); now = now.plusSeconds(1200)) {
            signIn(liu);
            ticket = ticket(ask(node, "POST", "uidl", busy));
            if (!idle.isInvalid()) {
                ask(node, "POST", "heartbeat", idle);
            }
        }
        assertThat(idle.isInvalid()).isTrue();
        now = end.minusSeconds(1);
        assertThat(whoIsIn(node, ticket)).contains("liu");
        now = end;
        assertThat(whoIsIn(node, ticket)).isEmpty();
        open.get("voter-1").sweep();
        assertThat(busy.isInvalid()).isTrue();
    }

    @Test
    void sessionsAreCountedOverAllNodesAndOneThatWasEndedStaysSoAfterARestart() throws Exception {
        atOnce = 2;
        Account liu = liu("hash", false);
        LastingLogin first = node("voter-1", accounts(liu), false);
        LastingLogin second = node("voter-2", accounts(liu), false);
        MockHttpSession oldest = new MockHttpSession();
        Cookie displaced = signedIn(first, liu, oldest);
        now = now.plusSeconds(60);
        Cookie kept = signedIn(first, liu, new MockHttpSession());
        assertThat(open.get("voter-2").of("p-liu")).hasSize(2);
        now = now.plusSeconds(60);
        signedIn(second, liu, new MockHttpSession());

        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            open.get("voter-1").sweep();
            journal.round(false);
            assertThat(oldest.isInvalid()).isTrue();
            assertThat(recorded.stream().flatMap(report -> report.entries().stream()))
                    .anyMatch(entry -> entry.outcome() == Outcome.DISPLACED);
        });
        LastingLogin restarted = node("voter-1", accounts(liu), false);
        assertThat(whoIsIn(restarted, displaced)).isEmpty();
        assertThat(whoIsIn(restarted, kept)).contains("liu");
    }

    @Test
    void aNodeThatWasNotToldOfAnEndLearnsItFromTheAuditAlsoForASessionThatItHolds() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin cutOff = node("voter-1", accounts(liu), false);
        MockHttpSession stolen = new MockHttpSession();
        signedIn(cutOff, liu, stolen);
        journal.ended(open.get("voter-1").of("p-liu").getFirst(), Outcome.ENDED); // as another node does
        journal.round(false);

        now = now.plusSeconds(61);
        signIn(liu);
        assertThat(ticket(ask(cutOff, "POST", "uidl", stolen))).isNull();
        assertThat(SignedIn.find()).isEmpty();
        assertThat(stolen.isInvalid()).isTrue();
    }

    @Test
    void aRequestWhoseSessionIsClosedUnderItBeginsNoNewLogIn() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin node = node("voter-1", accounts(liu), false);
        signIn(liu);
        assertThatThrownBy(() -> SecurityRules.afterTheForm(node)
                        .onAuthentication(
                                SecurityContextHolder.getContext().getAuthentication(),
                                new MockHttpServletRequest("POST", "/"),
                                new MockHttpServletResponse()))
                .isInstanceOf(SessionAuthenticationException.class);
        assertThat(ticket(ask(node, "POST", "uidl", new MockHttpSession()))).isNull();
        assertThat(SignedIn.find()).isEmpty();
    }

    @Test
    void aGuestIsKnownToANodeThatNeverSawThemUntilTheGrantsChange() throws Exception {
        Account guest = guests.account("subject", Map.of("name", "阿依\n古丽")).orElseThrow();
        Cookie ticket =
                signedIn(node("voter-1", accounts(), false), new SignedIn(guest, Way.PROVIDER), new MockHttpSession());
        assertThat(whoIsIn(node("voter-2", accounts(), false), ticket)).isPresent();
        assertThat(SignedIn.current().account()).isEqualTo(guest);
        assertThat(SignedIn.current().isGuest()).isTrue();
        guests = GuestsTest.guests();
        assertThat(whoIsIn(node("voter-2", accounts(), false), ticket)).isEmpty();
    }

    @Test
    void whoeverSignsInNextInTheSameBrowserHasATicketOfTheirOwnAtOnce() throws Exception {
        Account liu = liu("hash", false);
        Account zhao = new Account("zhao", "other", "p-zhao", Map.of(), "tax", Set.of(), Set.of(), false);
        LastingLogin node = node("voter-1", accounts(liu, zhao), false);
        MockHttpSession session = new MockHttpSession(); // whose id changes at log-in, not what it holds
        signedIn(node, liu, session);
        assertThat(whoIsIn(node, signedIn(node, zhao, session))).contains("zhao");
    }
}
