package org.chancery.engine.draft;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.spi.sql.Jdbc;

/** Stores file contents by hash, once each regardless of how many revisions use them. */
public record ModelTextRepository(Connection connection) {

    /** @return its {@linkplain ModelFiles#hash(String) hash} */
    public String put(String text) {
        String hash = ModelFiles.hash(text);
        if (!Jdbc.exists(connection, "select HASH_ from CH_MODEL_TEXT where HASH_ = ?", hash)) {
            byte[] deflated =
                    readAll(new DeflaterInputStream(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))));
            Jdbc.update(connection, "insert into CH_MODEL_TEXT (HASH_, DEFLATED_) values (?, ?)", hash, deflated);
        }
        return hash;
    }

    /** @throws EngineException.Failed if the row is missing or was modified outside the engine */
    public String get(String hash) {
        return Jdbc.query(
                        connection, "select DEFLATED_ from CH_MODEL_TEXT where HASH_ = ?", row -> row.getBytes(1), hash)
                .stream()
                .map(ModelTextRepository::inflate)
                .filter(text -> ModelFiles.hash(text).equals(hash))
                .findFirst()
                .orElseThrow(() -> new EngineException.Failed("no text has the hash " + hash, null));
    }

    public static String inflate(byte[] deflated) {
        return new String(readAll(new InflaterInputStream(new ByteArrayInputStream(deflated))), StandardCharsets.UTF_8);
    }

    private static byte[] readAll(InputStream stream) {
        try (stream) {
            return stream.readNBytes(DraftService.MAX_TOTAL_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
