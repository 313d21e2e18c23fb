package org.chancery.engine.papers;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Papers;
import org.chancery.engine.Papers.Comment;
import org.chancery.engine.Papers.Mention;
import org.chancery.engine.Papers.State;
import org.chancery.engine.RecordId;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Sql;

/** Stores staff comments on cases, and their mentions, in {@code CH_COMMENT} and {@code CH_MENTION}. */
record Comments(Folders folders, Pace pace) {

    private static final int MOST_MENTIONED = 20;

    /** Selects comments, joined with any mention of the person given as parameter. */
    private static final String WITH_MENTION = "select c.*, m.PERSON_ID_, m.UNREAD_ from CH_COMMENT c"
            + " left join CH_MENTION m"
            + " on m.CASE_NUMBER_ = c.CASE_NUMBER_ and m.COMMENT_ID_ = c.ID_ and m.PERSON_ID_ = ?";

    List<Comment> of(Connection connection, Reader staff) {
        return Sql.ask(
                connection,
                WITH_MENTION + " where c.CASE_NUMBER_ = ? and (c.ORG_ = ? or m.PERSON_ID_ is not null)"
                        + " order by c.AT_, c.ID_",
                this::comment,
                staff.actor().personId(),
                staff.number(),
                staff.actor().organisation());
    }

    private Comment comment(ResultSet row) throws SQLException {
        String id = row.getString("ID_");
        boolean withdrawn = Sql.instant(row, "WITHDRAWN_AT_").isPresent();
        byte[] ciphertext = row.getBytes("SEALED_");
        Optional<String> text = withdrawn
                ? Optional.empty()
                : folders.open(place(row.getString("CASE_NUMBER_"), id), ciphertext)
                        .map(plain -> new String(plain, StandardCharsets.UTF_8));
        return new Comment(
                id,
                withdrawn ? State.WITHDRAWN : text.isPresent() ? State.SHOWN : folders.whyClosed(ciphertext),
                text.orElse(""),
                row.getString("BY_"),
                row.getString("ORG_"),
                Instant.ofEpochMilli(row.getLong("AT_")),
                row.getInt("UNREAD_") == 1);
    }

    String add(Actor actor, String number, String text, List<Actor> mentioned, Set<String> about) {
        if (text.isBlank() || text.length() > Papers.LONGEST_COMMENT) {
            throw new NotPermitted("paper.comment-length", Map.of("most", Papers.LONGEST_COMMENT));
        }
        if (mentioned.size() > MOST_MENTIONED) {
            throw new NotPermitted("paper.too-many-mentioned", Map.of("most", MOST_MENTIONED));
        }
        UUID act = Folders.actId();
        String id = RecordId.text(act);
        Set<String> persons = folders.transactions().run(connection -> {
            Reader author = folders.reader(connection, actor, number).requireStaff();
            return folders.parties(connection, author).ofText(about, text);
        });
        byte[] ciphertext = folders.requireKeyOf(persons)
                .seal(place(number, id), text.strip().getBytes(StandardCharsets.UTF_8));
        folders.act(actor, act, connection -> {
            Reader author = folders.alone(connection, actor, number).requireStaff();
            Set<String> colleagues = colleagues(connection, author.file(), mentioned);
            requireRoom(connection, author);
            Instant now = folders.clock().instant();
            Sql.change(
                    connection,
                    "insert into CH_COMMENT (CASE_NUMBER_, ID_, SEALED_, BY_, ORG_, AT_) values (?, ?, ?, ?, ?, ?)",
                    number,
                    id,
                    ciphertext,
                    actor.personId(),
                    actor.organisation(),
                    now);
            for (String person : colleagues) {
                Sql.change(
                        connection,
                        "insert into CH_MENTION (CASE_NUMBER_, COMMENT_ID_, PERSON_ID_, AT_, UNREAD_)"
                                + " values (?, ?, ?, ?, ?)",
                        number,
                        id,
                        person,
                        now,
                        1);
            }
            folders.tellOfNoCase(connection, "commented");
        });
        return id;
    }

    private void requireRoom(Connection connection, Reader author) {
        String person = author.actor().personId();
        String sql = "select count(*) from CH_COMMENT where CASE_NUMBER_ = ? and BY_ = ?";
        List<Integer> written = Sql.ask(connection, sql, row -> row.getInt(1), author.number(), person);
        if (written.getFirst() >= Papers.MOST_COMMENTS) {
            throw new NotPermitted("paper.too-many-comments", Map.of("most", Papers.MOST_COMMENTS));
        }
        pace.take(person, 1);
    }

    /** A mention grants no access, so only staff who can already open the case may be mentioned. */
    private static Set<String> colleagues(Connection connection, CaseFile file, List<Actor> mentioned) {
        Set<String> persons = new TreeSet<>();
        for (Actor colleague : mentioned) {
            if (!Folders.isStaff(connection, colleague, file)) {
                throw new NotPermitted("paper.mention-outsider", Map.of("person", colleague.personId()));
            }
            persons.add(colleague.personId());
        }
        return persons;
    }

    void withdraw(Actor actor, String number, String id) {
        folders.act(actor, Folders.actId(), connection -> {
            Reader reader = folders.alone(connection, actor, number).requireStaff();
            Comment comment = of(connection, reader).stream()
                    .filter(one -> one.id().equals(id))
                    .findFirst()
                    .orElseThrow(() -> new NotFound("comment", id));
            if (!reader.is(comment.by())) {
                throw new NotPermitted("paper.own-only", Map.of());
            }
            if (comment.state() != State.WITHDRAWN) {
                Sql.change(
                        connection,
                        "update CH_COMMENT set WITHDRAWN_AT_ = ? where CASE_NUMBER_ = ? and ID_ = ?",
                        folders.clock().instant(),
                        number,
                        id);
                Sql.change(connection, "delete from CH_MENTION where CASE_NUMBER_ = ? and COMMENT_ID_ = ?", number, id);
                folders.tellOfNoCase(connection, "comment-withdrawn");
            }
        });
    }

    /** Returns the actor's latest read or unread mentions. */
    List<Mention> mentions(Connection connection, Actor actor, boolean unread) {
        record Found(String number, Comment comment) {}
        List<Found> found = Sql.ask(
                connection,
                "select c.*, m.UNREAD_ from CH_MENTION m"
                        + " join CH_COMMENT c on c.CASE_NUMBER_ = m.CASE_NUMBER_ and c.ID_ = m.COMMENT_ID_"
                        + " where m.PERSON_ID_ = ? and m.UNREAD_ = ? order by m.AT_ desc limit " + Papers.MOST,
                row -> new Found(row.getString("CASE_NUMBER_"), comment(row)),
                actor.personId(),
                unread ? 1 : 0);
        return found.stream()
                .flatMap(one -> new CaseTable(connection)
                                .byNumber(one.number())
                                .filter(file -> Folders.isStaff(connection, actor, file))
                                .map(file -> new Mention(file.number(), file.title(), one.comment()))
                                .stream())
                .toList();
    }

    void read(Actor actor, String number) {
        folders.act(actor, Folders.actId(), connection -> {
            folders.alone(connection, actor, number).requireStaff();
            String sql = "update CH_MENTION set UNREAD_ = ? where CASE_NUMBER_ = ? and PERSON_ID_ = ? and UNREAD_ = ?";
            if (Sql.change(connection, sql, 0, number, actor.personId(), 1) > 0) {
                folders.tellOfNoCase(connection, "mentions-read");
            }
        });
    }

    private static String place(String number, String id) {
        return "comment " + number + " " + id;
    }
}
