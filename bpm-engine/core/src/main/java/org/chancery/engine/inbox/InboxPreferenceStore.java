package org.chancery.engine.inbox;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.SavedFilter;
import org.chancery.engine.api.task.InboxService.Sort;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.privacy.PersonalFieldCipher;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.SubjectKeyStore;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores users' inbox preferences: saved filters ({@code CH_FILTER}) and whether the next task opens automatically
 * ({@code CH_INBOX_OPTION}). A filter's name and values are free text, so they are encrypted with the owner's subject
 * key.
 */
final class InboxPreferenceStore {

    private static final ObjectMapper JSON =
            JsonMapper.builderWithJackson2Defaults().build();
    private static final String FIELD_NAME = "filter";
    private static final int MAX_JSON_LENGTH = 4000;

    /** The encrypted part of a filter. */
    record Content(String name, Filter filter, Sort sort) {}

    private record StoredFilter(String id, String owner, String group, byte[] ciphertext) {}

    private final TransactionRunner transactions;
    private final SubjectKeyStore keys;
    private final InstantSource clock;

    InboxPreferenceStore(TransactionRunner transactions, SubjectKeyStore keys, InstantSource clock) {
        this.transactions = transactions;
        this.keys = keys;
        this.clock = clock;
    }

    /** Lists the visible filters, omitting those of erased users, which cannot be decrypted. */
    List<SavedFilter> list(Actor actor) {
        return transactions.run(connection -> findVisible(connection, actor)).stream()
                .flatMap(stored -> decrypt(stored).stream()
                        .map(content -> new SavedFilter(
                                stored.id(),
                                content.name(),
                                stored.group(),
                                canRemove(actor, stored),
                                content.filter(),
                                content.sort())))
                .sorted(Comparator.comparing(SavedFilter::name).thenComparing(SavedFilter::id))
                .toList();
    }

    void save(Actor actor, String group, Content content) {
        if (!group.isEmpty() && !TaskAssignment.departments(actor).contains(group)) {
            throw new NotPermitted("task.filter-group", Map.of("group", group));
        }
        String text = validateAndSerialize(content);
        byte[] key =
                new CaseKeyProvider(keys).getOrCreate(List.of(actor.personId())).get(actor.personId());
        String id = UUID.randomUUID().toString();
        record(actor, transition("filter-saved").with("group", group.isEmpty() ? null : group), connection -> {
            replaceAndCheckLimit(connection, actor, content.name());
            Jdbc.update(
                    connection,
                    "insert into CH_FILTER (ID_, OWNER_, GROUP_, CIPHERTEXT_) values (?, ?, ?, ?)",
                    id,
                    actor.personId(),
                    group,
                    PersonalFieldCipher.encrypt(key, id, FIELD_NAME, text).ciphertext());
        });
    }

    private static String validateAndSerialize(Content content) {
        String name = content.name();
        if (name.isEmpty() || name.codePointCount(0, name.length()) > InboxService.MAX_NAME_LENGTH) {
            throw invalid("task.filter-name", Map.of("max", InboxService.MAX_NAME_LENGTH));
        }
        if (!content.filter().search().isEmpty()) {
            throw invalid("task.filter-search", Map.of());
        }
        String text = JSON.valueToTree(content).toString();
        if (text.length() > MAX_JSON_LENGTH) {
            throw invalid("task.filter-long", Map.of());
        }
        return text;
    }

    private void replaceAndCheckLimit(Connection connection, Actor actor, String name) {
        int others = 0;
        for (StoredFilter stored : query(connection, "OWNER_ = ?", actor.personId())) {
            if (decrypt(stored).filter(content -> content.name().equals(name)).isPresent()) {
                delete(connection, stored);
            } else {
                others++;
            }
        }
        if (others >= InboxService.MAX_SAVED_FILTERS) {
            throw invalid("task.filter-many", Map.of("max", InboxService.MAX_SAVED_FILTERS));
        }
    }

    void remove(Actor actor, String id) {
        record(actor, transition("filter-removed"), connection -> {
            StoredFilter stored = findVisible(connection, actor).stream()
                    .filter(one -> one.id().equals(id))
                    .findFirst()
                    .orElseThrow(() -> new NotFound("filter", id));
            if (!canRemove(actor, stored)) {
                throw new NotPermitted("task.filter-owner", Map.of());
            }
            delete(connection, stored);
        });
    }

    boolean opensNext(Actor actor) {
        return transactions.run(connection -> opensNext(connection, actor));
    }

    void setOpensNext(Actor actor, boolean enabled) {
        record(actor, transition("inbox-option-set"), connection -> {
            if (enabled != opensNext(connection, actor)) {
                Jdbc.update(
                        connection,
                        enabled
                                ? "insert into CH_INBOX_OPTION (PERSON_ID_, OPTION_) values (?, ?)"
                                : "delete from CH_INBOX_OPTION where PERSON_ID_ = ? and OPTION_ = ?",
                        actor.personId(),
                        "opens-next");
            }
        });
    }

    private static boolean opensNext(Connection connection, Actor actor) {
        return Jdbc.strings(connection, "select OPTION_ from CH_INBOX_OPTION where PERSON_ID_ = ?", actor.personId())
                .contains("opens-next");
    }

    private static boolean canRemove(Actor actor, StoredFilter stored) {
        return stored.owner().equals(actor.personId()) || actor.hasRole(Role.SUPERVISOR);
    }

    private static List<StoredFilter> findVisible(Connection connection, Actor actor) {
        List<StoredFilter> visible = new ArrayList<>(query(connection, "OWNER_ = ?", actor.personId()));
        TaskAssignment.departments(actor)
                .forEach(group ->
                        visible.addAll(query(connection, "GROUP_ = ? and OWNER_ <> ?", group, actor.personId())));
        return visible;
    }

    private static List<StoredFilter> query(Connection connection, String condition, Object... values) {
        return Jdbc.query(
                connection,
                "select ID_, OWNER_, GROUP_, CIPHERTEXT_ from CH_FILTER where " + condition,
                row -> new StoredFilter(row.getString(1), row.getString(2), row.getString(3), row.getBytes(4)),
                values);
    }

    private static void delete(Connection connection, StoredFilter stored) {
        Jdbc.update(connection, "delete from CH_FILTER where ID_ = ?", stored.id());
    }

    private Optional<Content> decrypt(StoredFilter stored) {
        return keys.find(stored.owner())
                .flatMap(key -> PersonalFieldCipher.decrypt(key, stored.id(), FIELD_NAME, stored.ciphertext()))
                .flatMap(text -> {
                    try {
                        return Optional.ofNullable(JSON.readValue(text, Content.class));
                    } catch (JacksonException e) { // on a shared ledger, any organisation can share a filter
                        return Optional.empty();
                    }
                });
    }

    private BusinessTransition transition(String type) {
        return new BusinessTransition(type, clock.instant());
    }

    private void record(Actor actor, BusinessTransition transition, Consumer<Connection> change) {
        transactions.execute(actor, connection -> {
            change.accept(connection);
            CaseEventRecorder.annotate(connection, transition);
        });
    }

    private static InvalidInput invalid(String code, Map<String, Object> details) {
        return new InvalidInput("name", code, details);
    }
}
