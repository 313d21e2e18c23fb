package org.chancery.engine.api.model;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A reference to immutable {@link ModelFiles}: a deployed version or a draft revision. */
public sealed interface ModelRevisionRef {

    /** Returns the form used in URLs: {@code est:3} for a version, {@code DRAFT~12} for a revision. */
    String text();

    /** Parses the format of {@link #text()}; empty if the text is malformed. */
    static Optional<ModelRevisionRef> parse(String text) {
        Matcher parts = Pattern.compile("(.{1,255})([:~])(\\d{1,9})").matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int number = Integer.parseInt(parts.group(3));
        return Optional.of(
                parts.group(2).equals(":")
                        ? new DeployedVersion(parts.group(1), number)
                        : new DraftRevision(parts.group(1), number));
    }

    /**
     * All files deployed with one version of a process.
     *
     * @param service the process key
     */
    record DeployedVersion(String service, int version) implements ModelRevisionRef {
        @Override
        public String text() {
            return service + ":" + version;
        }
    }

    /** @param revision starts at 1 */
    record DraftRevision(String draft, int revision) implements ModelRevisionRef {
        @Override
        public String text() {
            return draft + "~" + revision;
        }
    }
}
