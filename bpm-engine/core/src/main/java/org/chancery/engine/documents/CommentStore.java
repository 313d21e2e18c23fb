package org.chancery.engine.documents;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.Comment;
import org.chancery.engine.api.document.DocumentService.Mention;
import org.chancery.engine.api.document.DocumentService.State;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.persistence.CaseArchive;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.module.WriteRateLimiter;
import org.chancery.engine.spi.sql.Jdbc;

/** Stores staff comments on cases, and their mentions, in {@code CH_COMMENT} and {@code CH_MENTION}. */
record CommentStore(DocumentContext context, WriteRateLimiter rateLimiter) {

    private static final int MAX_MENTIONS = 20;

    /** Selects comments, joined with any mention of the person given as parameter. */
    private static final String WITH_MENTION = "select c.*, m.PERSON_ID_, m.UNREAD_ from CH_COMMENT c"
            + " left join CH_MENTION m"
            + " on m.CASE_NUMBER_ = c.CASE_NUMBER_ and m.COMMENT_ID_ = c.ID_ and m.PERSON_ID_ = ?";

    List<Comment> list(Connection connection, CaseViewer staff) {
        return Jdbc.query(
                connection,
                WITH_MENTION + " where c.CASE_NUMBER_ = ? and (c.ORG_ = ? or m.PERSON_ID_ is not null)"
                        + " order by c.AT_, c.ID_",
                this::mapComment,
                staff.actor().personId(),
                staff.caseNumber(),
                staff.actor().organisation());
    }

    private Comment mapComment(ResultSet row) throws SQLException {
        String id = row.getString("ID_");
        boolean withdrawn = Jdbc.instant(row, "WITHDRAWN_AT_").isPresent();
        byte[] ciphertext = row.getBytes("CIPHERTEXT_");
        Optional<String> text = withdrawn
                ? Optional.empty()
                : context.decrypt(encryptionContext(row.getString("CASE_NUMBER_"), id), ciphertext)
                        .map(plain -> new String(plain, StandardCharsets.UTF_8));
        return new Comment(
                id,
                withdrawn ? State.WITHDRAWN : text.isPresent() ? State.SHOWN : context.unreadableState(ciphertext),
                text.orElse(""),
                row.getString("BY_"),
                row.getString("ORG_"),
                Instant.ofEpochMilli(row.getLong("AT_")),
                row.getInt("UNREAD_") == 1);
    }

    String add(Actor actor, String number, String text, List<Actor> mentioned, Set<String> about) {
        if (text.isBlank() || text.length() > DocumentService.MAX_COMMENT_LENGTH) {
            throw new NotPermitted("document.comment-length", Map.of("most", DocumentService.MAX_COMMENT_LENGTH));
        }
        if (mentioned.size() > MAX_MENTIONS) {
            throw new NotPermitted("document.too-many-mentioned", Map.of("most", MAX_MENTIONS));
        }
        UUID commandId = CommandIdContext.nextOrRandom();
        String id = RecordId.format(commandId);
        Set<String> persons = context.transactions().run(connection -> {
            CaseViewer author = context.requireViewer(connection, actor, number).requireStaff();
            return context.parties(connection, author).subjectsForText(about, text);
        });
        byte[] ciphertext = context.requireJointKey(persons)
                .encrypt(encryptionContext(number, id), text.strip().getBytes(StandardCharsets.UTF_8));
        context.runAs(actor, commandId, connection -> {
            CaseViewer author = context.lockCase(connection, actor, number).requireStaff();
            Set<String> colleagues = validateMentions(connection, author.file(), mentioned);
            checkQuota(connection, author);
            Instant now = context.clock().instant();
            Jdbc.update(
                    connection,
                    "insert into CH_COMMENT (CASE_NUMBER_, ID_, CIPHERTEXT_, BY_, ORG_, AT_) values (?, ?, ?, ?, ?, ?)",
                    number,
                    id,
                    ciphertext,
                    actor.personId(),
                    actor.organisation(),
                    now);
            for (String person : colleagues) {
                Jdbc.update(
                        connection,
                        "insert into CH_MENTION (CASE_NUMBER_, COMMENT_ID_, PERSON_ID_, AT_, UNREAD_)"
                                + " values (?, ?, ?, ?, ?)",
                        number,
                        id,
                        person,
                        now,
                        1);
            }
            context.recordWithoutCase(connection, "commented");
        });
        return id;
    }

    private void checkQuota(Connection connection, CaseViewer author) {
        String person = author.actor().personId();
        String sql = "select count(*) from CH_COMMENT where CASE_NUMBER_ = ? and BY_ = ?";
        List<Integer> written = Jdbc.query(connection, sql, row -> row.getInt(1), author.caseNumber(), person);
        if (written.getFirst() >= DocumentService.MAX_COMMENTS) {
            throw new NotPermitted("document.too-many-comments", Map.of("most", DocumentService.MAX_COMMENTS));
        }
        rateLimiter.acquire(person, 1);
    }

    /** A mention grants no access, so only staff who can already open the case may be mentioned. */
    private static Set<String> validateMentions(Connection connection, CaseEntity file, List<Actor> mentioned) {
        Set<String> persons = new TreeSet<>();
        for (Actor colleague : mentioned) {
            if (!DocumentContext.isStaff(connection, colleague, file)) {
                throw new NotPermitted("document.mention-outsider", Map.of("person", colleague.personId()));
            }
            persons.add(colleague.personId());
        }
        return persons;
    }

    void withdraw(Actor actor, String number, String id) {
        context.runAs(actor, CommandIdContext.nextOrRandom(), connection -> {
            CaseViewer viewer = context.lockCase(connection, actor, number).requireStaff();
            Comment comment = list(connection, viewer).stream()
                    .filter(one -> one.id().equals(id))
                    .findFirst()
                    .orElseThrow(() -> new NotFound("comment", id));
            if (!viewer.is(comment.by())) {
                throw new NotPermitted("document.author-only", Map.of());
            }
            if (comment.state() != State.WITHDRAWN) {
                Jdbc.update(
                        connection,
                        "update CH_COMMENT set WITHDRAWN_AT_ = ? where CASE_NUMBER_ = ? and ID_ = ?",
                        context.clock().instant(),
                        number,
                        id);
                Jdbc.update(
                        connection, "delete from CH_MENTION where CASE_NUMBER_ = ? and COMMENT_ID_ = ?", number, id);
                context.recordWithoutCase(connection, "comment-withdrawn");
            }
        });
    }

    /** Returns the actor's latest read or unread mentions. */
    List<Mention> findMentions(Connection connection, Actor actor, boolean unread) {
        return new TreeSet<>(findMentionedCases(connection, actor, unread))
                .stream() // sorted, because ended cases are locked
                        .flatMap(number -> new CaseRepository(connection).findByNumber(number).stream())
                        .filter(file -> DocumentContext.isStaff(connection, actor, file))
                        .flatMap(file -> Jdbc.query(
                                connection,
                                "select c.*, m.UNREAD_ from CH_MENTION m"
                                        + " join CH_COMMENT c on c.CASE_NUMBER_ = m.CASE_NUMBER_ and c.ID_ = m.COMMENT_ID_"
                                        + " where m.CASE_NUMBER_ = ? and m.PERSON_ID_ = ? and m.UNREAD_ = ?",
                                row -> new Mention(file.number(), file.definitionId(), file.title(), mapComment(row)),
                                file.number(),
                                actor.personId(),
                                unread ? 1 : 0)
                                .stream())
                        .sorted(Comparator.comparing(
                                        (Mention mention) -> mention.comment().at())
                                .reversed())
                        .limit(DocumentService.MAX_MENTIONS)
                        .toList();
    }

    /** Returns the case number of each of the actor's latest read or unread mentions, without reading any case. */
    List<String> findMentionedCases(Connection connection, Actor actor, boolean unread) {
        return CaseArchive.of(connection)
                .query(projection -> Jdbc.strings(
                                projection,
                                "select CASE_NUMBER_ from CH_MENTION where PERSON_ID_ = ? and UNREAD_ = ? order by AT_ desc limit ?",
                                actor.personId(),
                                unread ? 1 : 0,
                                DocumentService.MAX_MENTIONS)
                        .stream()
                        .filter(number -> new CaseRepository(projection)
                                .findByNumber(number)
                                .filter(file -> DocumentContext.isStaff(projection, actor, file))
                                .isPresent())
                        .toList());
    }

    void markMentionsRead(Actor actor, String number) {
        context.runAs(actor, CommandIdContext.nextOrRandom(), connection -> {
            context.lockCase(connection, actor, number).requireStaff();
            String sql = "update CH_MENTION set UNREAD_ = ? where CASE_NUMBER_ = ? and PERSON_ID_ = ? and UNREAD_ = ?";
            if (Jdbc.update(connection, sql, 0, number, actor.personId(), 1) > 0) {
                context.recordWithoutCase(connection, "mentions-read");
            }
        });
    }

    private static String encryptionContext(String number, String id) {
        return "comment " + number + " " + id;
    }
}
