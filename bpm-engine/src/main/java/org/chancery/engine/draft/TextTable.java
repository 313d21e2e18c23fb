package org.chancery.engine.draft;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;
import org.chancery.engine.Drafts;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.casefile.Sql;

/** Stores file contents by hash, once each regardless of how many revisions use them. */
public record TextTable(Connection connection) {

    /** @return its {@linkplain ModelFiles#hash(String) hash} */
    public String put(String text) {
        String hash = ModelFiles.hash(text);
        if (Sql.ask(connection, "select HASH_ from CH_MODEL_TEXT where HASH_ = ?", row -> true, hash)
                .isEmpty()) {
            byte[] deflated =
                    all(new DeflaterInputStream(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))));
            Sql.change(connection, "insert into CH_MODEL_TEXT (HASH_, DEFLATED_) values (?, ?)", hash, deflated);
        }
        return hash;
    }

    /** @throws EngineException.Failed if the row is missing or was modified outside the engine */
    public String get(String hash) {
        return Sql.ask(connection, "select DEFLATED_ from CH_MODEL_TEXT where HASH_ = ?", row -> row.getBytes(1), hash)
                .stream()
                .map(deflated -> all(new InflaterInputStream(new ByteArrayInputStream(deflated))))
                .map(content -> new String(content, StandardCharsets.UTF_8))
                .filter(text -> ModelFiles.hash(text).equals(hash))
                .findFirst()
                .orElseThrow(() -> new EngineException.Failed("no text has the hash " + hash, null));
    }

    private static byte[] all(InputStream stream) {
        try (stream) {
            return stream.readNBytes(Drafts.MOST_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
