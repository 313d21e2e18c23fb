package org.chancery.engine.inbox;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.sql.Connection;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.InvalidInput.Problem;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Inboxes;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Saved;
import org.chancery.engine.Inboxes.Sort;
import org.chancery.engine.casefile.CaseKeys;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.FieldSeal;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.identity.Duty;
import org.chancery.ledger.PersonKeys;

/**
 * Stores users' inbox preferences: saved filters ({@code CH_FILTER}) and whether the next task opens automatically
 * ({@code CH_INBOX_OPTION}). A filter's name and values are free text, so they are encrypted with the owner's subject
 * key.
 */
final class SavedFilters {

    private static final ObjectMapper JSON = new ObjectMapper().registerModule(new Jdk8Module());
    private static final String SEALED_AS = "filter";
    private static final int LONGEST = 4000;

    /** The encrypted part of a filter. */
    record Content(String name, Filter filter, Sort sort) {}

    private record Kept(String id, String owner, String group, byte[] sealed) {}

    private final Transactions transactions;
    private final PersonKeys keys;
    private final InstantSource clock;

    SavedFilters(Transactions transactions, PersonKeys keys, InstantSource clock) {
        this.transactions = transactions;
        this.keys = keys;
        this.clock = clock;
    }

    /** Lists the visible filters, omitting those of erased users, which cannot be decrypted. */
    List<Saved> of(Actor actor) {
        return transactions.run(connection -> seenBy(connection, actor)).stream()
                .flatMap(kept -> open(kept).stream()
                        .map(content -> new Saved(
                                kept.id(),
                                content.name(),
                                kept.group(),
                                mayRemove(actor, kept),
                                content.filter(),
                                content.sort())))
                .sorted(Comparator.comparing(Saved::name).thenComparing(Saved::id))
                .toList();
    }

    void save(Actor actor, String group, Content content) {
        requireStaff(actor);
        if (!group.isEmpty() && !Duty.departments(actor).contains(group)) {
            throw new NotPermitted("task.filter-group", Map.of("group", group));
        }
        String text = checked(content);
        byte[] key = new CaseKeys(keys).made(List.of(actor.personId())).get(actor.personId());
        String id = UUID.randomUUID().toString();
        record(actor, transition("filter-saved").with("group", group.isEmpty() ? null : group), connection -> {
            makeRoom(connection, actor, content.name());
            Sql.change(
                    connection,
                    "insert into CH_FILTER (ID_, OWNER_, GROUP_, SEALED_) values (?, ?, ?, ?)",
                    id,
                    actor.personId(),
                    group,
                    FieldSeal.seal(key, id, SEALED_AS, text).ciphertext());
        });
    }

    private static String checked(Content content) {
        String name = content.name();
        if (name.isEmpty() || name.codePointCount(0, name.length()) > Inboxes.LONGEST_NAME) {
            throw invalid("task.filter-name", Map.of("max", Inboxes.LONGEST_NAME));
        }
        if (!content.filter().search().isEmpty()) {
            throw invalid("task.filter-search", Map.of());
        }
        String text = JSON.valueToTree(content).toString();
        if (text.length() > LONGEST) {
            throw invalid("task.filter-long", Map.of());
        }
        return text;
    }

    private void makeRoom(Connection connection, Actor actor, String name) {
        int others = 0;
        for (Kept kept : ask(connection, "OWNER_ = ?", actor.personId())) {
            if (open(kept).filter(content -> content.name().equals(name)).isPresent()) {
                delete(connection, kept);
            } else {
                others++;
            }
        }
        if (others >= Inboxes.MOST_SAVED) {
            throw invalid("task.filter-many", Map.of("max", Inboxes.MOST_SAVED));
        }
    }

    void discard(Actor actor, String id) {
        record(actor, transition("filter-removed"), connection -> {
            Kept kept = seenBy(connection, actor).stream()
                    .filter(one -> one.id().equals(id))
                    .findFirst()
                    .orElseThrow(() -> new NotFound("filter", id));
            if (!mayRemove(actor, kept)) {
                throw new NotPermitted("task.filter-owner", Map.of());
            }
            delete(connection, kept);
        });
    }

    boolean opensNext(Actor actor) {
        return transactions.run(connection -> opensNext(connection, actor));
    }

    void openNext(Actor actor, boolean wanted) {
        requireStaff(actor);
        record(actor, transition("inbox-option-set"), connection -> {
            if (wanted != opensNext(connection, actor)) {
                Sql.change(
                        connection,
                        wanted
                                ? "insert into CH_INBOX_OPTION (PERSON_ID_, OPTION_) values (?, ?)"
                                : "delete from CH_INBOX_OPTION where PERSON_ID_ = ? and OPTION_ = ?",
                        actor.personId(),
                        "opens-next");
            }
        });
    }

    private static boolean opensNext(Connection connection, Actor actor) {
        return Sql.ask(
                        connection,
                        "select OPTION_ from CH_INBOX_OPTION where PERSON_ID_ = ?",
                        row -> row.getString(1),
                        actor.personId())
                .contains("opens-next");
    }

    private static void requireStaff(Actor actor) {
        if (!actor.is(Role.CLERK) && !actor.is(Role.SUPERVISOR)) {
            throw new NotPermitted("task.inbox-staff", Map.of());
        }
    }

    private static boolean mayRemove(Actor actor, Kept kept) {
        return kept.owner().equals(actor.personId()) || actor.is(Role.SUPERVISOR);
    }

    private static List<Kept> seenBy(Connection connection, Actor actor) {
        List<Kept> seen = new ArrayList<>(ask(connection, "OWNER_ = ?", actor.personId()));
        Duty.departments(actor)
                .forEach(group -> seen.addAll(ask(connection, "GROUP_ = ? and OWNER_ <> ?", group, actor.personId())));
        return seen;
    }

    private static List<Kept> ask(Connection connection, String condition, Object... values) {
        return Sql.ask(
                connection,
                "select ID_, OWNER_, GROUP_, SEALED_ from CH_FILTER where " + condition,
                row -> new Kept(row.getString(1), row.getString(2), row.getString(3), row.getBytes(4)),
                values);
    }

    private static void delete(Connection connection, Kept kept) {
        Sql.change(connection, "delete from CH_FILTER where ID_ = ?", kept.id());
    }

    private Optional<Content> open(Kept kept) {
        return keys.find(kept.owner())
                .flatMap(key -> FieldSeal.open(key, kept.id(), SEALED_AS, kept.sealed()))
                .map(text -> {
                    try {
                        return JSON.readValue(text, Content.class);
                    } catch (JsonProcessingException e) { // not chained, because its message quotes the text
                        throw new IllegalStateException("the filter " + kept.id() + " is not valid JSON");
                    }
                });
    }

    private Transition transition(String type) {
        return new Transition(type, clock.instant());
    }

    private void record(Actor actor, Transition told, Consumer<Connection> change) {
        Acting.as(
                actor,
                () -> transactions.run(connection -> {
                    change.accept(connection);
                    CaseTransitions.annotate(connection, told);
                    return told;
                }));
    }

    private static InvalidInput invalid(String code, Map<String, Object> details) {
        return new InvalidInput(List.of(new Problem("name", code, details)));
    }
}
