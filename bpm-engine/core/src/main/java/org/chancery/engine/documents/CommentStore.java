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
import java.util.function.UnaryOperator;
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
                                + " and c.SHARED_ is null order by c.AT_, c.ID_",
                        this::mapComment,
                        staff.actor().personId(),
                        staff.caseNumber(),
                        staff.actor().organisation())
                .stream()
                .map(comment -> forViewer(comment, staff))
                .toList();
    }

    /** Returns the messages of the applicant, or those of the viewer's organisation and those to no particular one. */
    List<Comment> listShared(Connection connection, CaseViewer viewer) {
        return Jdbc.query(
                        connection,
                        WITH_MENTION + " where c.CASE_NUMBER_ = ? and c.SHARED_ = 1 order by c.AT_, c.ID_",
                        this::mapComment,
                        viewer.actor().personId(),
                        viewer.caseNumber())
                .stream()
                .filter(message -> viewer.isApplicant()
                        || viewer.reviewer()
                        || viewer.staff()
                                && List.of("", viewer.actor().organisation()).contains(message.organisation()))
                .map(message -> forViewer(message, viewer))
                .toList();
    }

    /** The caller checks that the viewer may read it. */
    Comment get(Connection connection, CaseViewer viewer, String id) {
        String sql = WITH_MENTION + " where c.CASE_NUMBER_ = ? and c.ID_ = ?";
        return forViewer(
                Jdbc.query(connection, sql, this::mapComment, viewer.actor().personId(), viewer.caseNumber(), id)
                        .getFirst(),
                viewer);
    }

    /** Hides from the applicant which member of staff has written. The applicant's messages are by no office. */
    private static Comment forViewer(Comment comment, CaseViewer viewer) {
        boolean byApplicant = comment.by().equals(viewer.file().applicant());
        return new Comment(
                comment.id(),
                comment.state(),
                comment.text(),
                viewer.staff() || byApplicant ? viewer.identify(comment.by()) : "",
                byApplicant ? "" : comment.organisation(),
                comment.at(),
                comment.unread());
    }

    private Comment mapMention(ResultSet row, CaseViewer viewer) throws SQLException {
        Comment comment = mapComment(row);
        return viewer.anonymousStaff().contains(comment.by()) ? forViewer(comment, viewer) : comment;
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

    /** A text that is ready to be stored by the command whose id it has. */
    record EncryptedText(UUID commandId, byte[] ciphertext) {
        String id() {
            return RecordId.format(commandId);
        }
    }

    String add(Actor actor, String number, String text, List<Actor> mentioned, Set<String> about) {
        if (mentioned.size() > MAX_MENTIONS) {
            throw new NotPermitted("document.too-many-mentioned", Map.of("most", MAX_MENTIONS));
        }
        EncryptedText encrypted = encrypt(actor, number, text, about, CaseViewer::requireStaff);
        context.runAs(actor, encrypted.commandId(), connection -> {
            CaseViewer author = context.lockCase(connection, actor, number).requireStaff();
            Set<String> colleagues = validateMentions(connection, author.file(), mentioned);
            insert(connection, author, encrypted, actor.organisation(), colleagues);
            context.recordWithoutCase(connection, "commented");
        });
        return encrypted.id();
    }

    /**
     * Call outside a transaction, because it may have to create keys.
     *
     * @param check throws unless the user may write
     */
    EncryptedText encrypt(Actor actor, String number, String text, Set<String> about, UnaryOperator<CaseViewer> check) {
        if (text.isBlank() || text.length() > DocumentService.MAX_COMMENT_LENGTH) {
            throw new NotPermitted("document.comment-length", Map.of("most", DocumentService.MAX_COMMENT_LENGTH));
        }
        UUID commandId = CommandIdContext.nextOrRandom();
        Set<String> persons = context.transactions().run(connection -> {
            CaseViewer author = check.apply(context.requireViewer(connection, actor, number));
            return context.parties(connection, author).subjectsForText(about, text);
        });
        String associated = encryptionContext(number, RecordId.format(commandId));
        return new EncryptedText(
                commandId,
                context.requireJointKey(persons)
                        .encrypt(associated, text.strip().getBytes(StandardCharsets.UTF_8)));
    }

    /** @param organisation whose staff may read it */
    void insert(
            Connection connection, CaseViewer author, EncryptedText text, String organisation, Set<String> mentioned) {
        checkQuota(connection, author);
        Instant now = context.clock().instant();
        Jdbc.update(
                connection,
                "insert into CH_COMMENT (CASE_NUMBER_, ID_, CIPHERTEXT_, BY_, ORG_, AT_) values (?, ?, ?, ?, ?, ?)",
                author.caseNumber(),
                text.id(),
                text.ciphertext(),
                author.actor().personId(),
                organisation,
                now);
        for (String person : mentioned) {
            Jdbc.update(
                    connection,
                    "insert into CH_MENTION (CASE_NUMBER_, COMMENT_ID_, PERSON_ID_, AT_, UNREAD_) values (?, ?, ?, ?, ?)",
                    author.caseNumber(),
                    text.id(),
                    person,
                    now,
                    1);
        }
    }

    /** Like {@link #insert}, for a message that the applicant can read too. */
    void insertShared(
            Connection connection, CaseViewer author, EncryptedText text, String organisation, Set<String> mentioned) {
        insert(connection, author, text, organisation, mentioned);
        String sql = "update CH_COMMENT set SHARED_ = ? where CASE_NUMBER_ = ? and ID_ = ?";
        Jdbc.update(connection, sql, 1, author.caseNumber(), text.id());
    }

    record Author(String organisation, String personId) {}

    Author getAuthor(Connection connection, String number, String id) {
        String sql = "select ORG_, BY_ from CH_COMMENT where CASE_NUMBER_ = ? and ID_ = ?";
        return Jdbc.query(connection, sql, row -> new Author(row.getString(1), row.getString(2)), number, id)
                .getFirst();
    }

    /** Returns the member of staff of this office who last wrote to the applicant. */
    Optional<Author> findLastCorrespondent(Connection connection, CaseEntity file, String office) {
        return Jdbc.first(
                connection,
                "select ORG_, BY_ from CH_COMMENT where CASE_NUMBER_ = ? and SHARED_ = 1 and BY_ <> ?"
                        + " and ORG_ = ? order by AT_ desc, ID_ desc",
                row -> new Author(row.getString(1), row.getString(2)),
                file.number(),
                file.applicant(),
                office);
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
                                row -> new Mention(
                                        file.number(),
                                        file.definitionId(),
                                        file.title(),
                                        mapMention(row, context.requireViewer(connection, actor, file.number())),
                                        row.getString("BY_").equals(file.applicant())),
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

    static String encryptionContext(String number, String id) {
        return "comment " + number + " " + id;
    }
}
