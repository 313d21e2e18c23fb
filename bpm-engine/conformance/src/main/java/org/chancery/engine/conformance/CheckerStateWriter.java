package org.chancery.engine.conformance;

import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.chancery.engine.spi.conformance.CheckerFinding;

/** Writes the format read by {@link CheckerStateReader}: variable-length integers and arbitrary strings. */
final class CheckerStateWriter {

    private static final int SEVEN_BITS = 7;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    /** Small numbers take one byte, negative ones ten. */
    CheckerStateWriter writeLong(long number) {
        long remaining = number;
        while ((remaining & ~0x7FL) != 0) {
            out.write((int) (remaining & 0x7F | 0x80));
            remaining >>>= SEVEN_BITS;
        }
        out.write((int) remaining);
        return this;
    }

    /** Writes UTF-16 code units, so that malformed Unicode is preserved. */
    CheckerStateWriter writeString(String text) {
        writeLong(text.length());
        text.chars().forEach(this::writeLong);
        return this;
    }

    CheckerStateWriter writeStrings(Collection<String> texts) {
        writeLong(texts.size());
        texts.forEach(this::writeString);
        return this;
    }

    CheckerStateWriter writeBytes(byte[] bytes) {
        writeLong(bytes.length);
        out.writeBytes(bytes);
        return this;
    }

    CheckerStateWriter writeInstant(Instant instant) {
        return writeLong(instant.getEpochSecond()).writeLong(instant.getNano());
    }

    CheckerStateWriter writeModel(ModelRef model) {
        return writeString(model.key()).writeLong(model.version()).writeString(model.hash());
    }

    /** Writes a finding without its case name, which the reader supplies. */
    CheckerStateWriter writeFinding(CheckerFinding finding) {
        writeString(finding.kind().name())
                .writeLong(finding.leaf())
                .writeLong(finding.step())
                .writeString(finding.element())
                .writeString(finding.code())
                .writeLong(finding.details().size());
        for (Map.Entry<String, String> detail : finding.details().entrySet()) {
            writeString(detail.getKey()).writeString(detail.getValue());
        }
        return this;
    }

    CheckerStateWriter writeFindings(List<CheckerFinding> findings) {
        writeLong(findings.size());
        findings.forEach(this::writeFinding);
        return this;
    }

    byte[] toByteArray() {
        return out.toByteArray();
    }
}
