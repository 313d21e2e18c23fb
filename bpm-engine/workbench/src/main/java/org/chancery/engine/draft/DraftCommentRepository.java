package org.chancery.engine.draft;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.workbench.DraftService.Comment;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses the comments on one draft within one transaction. */
record DraftCommentRepository(Connection connection, String draft) {

    List<Comment> findAll() {
        return Jdbc.query(
                connection,
                "select * from CH_MODEL_COMMENT where DRAFT_ = ? order by ORDINAL_",
                row -> new Comment(
                        row.getString("ID_"),
                        row.getString("FILE_"),
                        row.getString("ELEMENT_"),
                        row.getString("TEXT_"),
                        row.getString("BY_"),
                        Instant.ofEpochMilli(row.getLong("AT_")),
                        row.getInt("REVISION_"),
                        Optional.ofNullable(row.getString("RESOLVED_BY_"))),
                draft);
    }

    /** @param position the number of earlier comments; needed because timestamps can be equal */
    void insert(Comment comment, int position) {
        Jdbc.update(
                connection,
                "insert into CH_MODEL_COMMENT (DRAFT_, ID_, ORDINAL_, FILE_, ELEMENT_, TEXT_, BY_, AT_, REVISION_)"
                        + " values (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                draft,
                comment.id(),
                (long) position,
                comment.file(),
                comment.element(),
                comment.text(),
                comment.by(),
                comment.at(),
                (long) comment.revision());
    }

    void resolve(String id, String person) {
        Jdbc.update(
                connection,
                "update CH_MODEL_COMMENT set RESOLVED_BY_ = ? where DRAFT_ = ? and ID_ = ?",
                person,
                draft,
                id);
    }
}
