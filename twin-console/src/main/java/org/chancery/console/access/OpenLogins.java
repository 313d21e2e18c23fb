package org.chancery.console.access;

import jakarta.servlet.http.HttpSession;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.chancery.engine.Logins.Outcome;
import org.chancery.engine.Logins.Way;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tracks users' sessions across the cluster. Each node tracks its own and queries its peers, so no quorum is needed.
 * The sessions of an unreachable node are missing until their browsers reach another node. Thread-safe.
 */
public final class OpenLogins {

    private static final String TOPIC = "sessions";
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** Keyed by HTTP session id: a login has several sessions if its cookie was copied. */
    private final Map<String, Held> here = new ConcurrentHashMap<>();

    private final LoginTickets tickets;
    private final OtherNodes others;
    private final LoginJournal journal;
    private final int atOnce;

    /**
     * @param active time of the last activity, to the minute
     * @param passkey the id of the passkey used to sign in, or empty
     */
    record Open(UUID login, String person, Way way, String network, Instant began, Instant active, String passkey) {

        static Open of(LoginTicket ticket, String person, String network) {
            String passkey = ticket.passkey().orElse("");
            return new Open(ticket.login(), person, ticket.way(), network, ticket.began(), ticket.active(), passkey);
        }
    }

    private record Held(Open open, LoginTicket ticket, HttpSession session) {}

    /** @param atOnce see {@link LoginSettings#atOnce} */
    OpenLogins(LoginTickets tickets, OtherNodes others, LoginJournal journal, int atOnce) {
        this.tickets = tickets;
        this.others = others;
        this.journal = journal;
        this.atOnce = atOnce;
        others.answer(
                TOPIC,
                person -> JSON.writeValueAsBytes(
                        own(new String(person, StandardCharsets.UTF_8)).toList()));
    }

    LoginTickets.Limits limits() {
        return tickets.limits();
    }

    int atOnce() {
        return atOnce;
    }

    /** Registers the session for which a ticket was issued. */
    void hold(LoginTicket ticket, String person, String network, HttpSession session) {
        here.put(session.getId(), new Held(Open.of(ticket, person, network), ticket, session));
    }

    /** Returns the user's sessions on all reachable nodes, most recently used first. May block for two seconds. */
    List<Open> of(String person) {
        Stream<Open> elsewhere = others.ask(TOPIC, person.getBytes(StandardCharsets.UTF_8), PATIENCE).stream()
                .flatMap(answer -> answer.join().stream())
                .flatMap(answer -> Arrays.stream(JSON.readValue(answer, Open[].class)))
                .filter(open -> !tickets.ended(open.login()));
        Set<UUID> listed = new HashSet<>();
        return Stream.concat(own(person), elsewhere)
                .sorted(Comparator.comparing(Open::active).reversed())
                .filter(open -> listed.add(open.login()))
                .toList();
    }

    private Stream<Open> own(String person) {
        return here.values().stream()
                .filter(held -> held.open().person().equals(person) && !tickets.isOver(held.ticket()))
                .map(Held::open);
    }

    /** Ends the user's least recently used sessions beyond the limit, sparing the given one. */
    void makeRoom(String person, UUID newest) {
        if (atOnce > 0) {
            of(person).stream()
                    .filter(open -> !open.login().equals(newest))
                    .skip(atOnce - 1L)
                    .forEach(open -> end(open, Outcome.DISPLACED));
        }
    }

    /** Ends the login on all nodes, so that its next request is rejected. */
    void end(Open session, Outcome how) {
        if (tickets.end(session.login())) {
            journal.ended(session, how);
        }
    }

    /** Closes expired sessions, whose pages would otherwise receive push updates until their next request. */
    void sweep() {
        here.forEach((id, held) -> {
            // a changed id means a new login, which is registered under the new id
            if (tickets.isOver(held.ticket())
                    && here.remove(id, held)
                    && id.equals(held.session().getId())) {
                close(held.session());
            }
        });
    }

    static void close(HttpSession session) {
        try {
            session.invalidate();
        } catch (IllegalStateException closedAlready) {
            // already invalidated by its last request or by the sweep
        }
    }
}
