package org.chancery.engine;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names {@link ModelFiles} that never change: a deployed version, or a revision of a draft. */
public sealed interface Edition {

    /** As addresses hold it: {@code est:3} is a version, {@code DRAFT~12} a revision. */
    String text();

    /** Empty if {@link #text()} does not write so. */
    static Optional<Edition> parse(String text) {
        Matcher parts = Pattern.compile("(.{1,255})([:~])(\\d{1,9})").matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int number = Integer.parseInt(parts.group(3));
        return Optional.of(
                parts.group(2).equals(":")
                        ? new Deployed(parts.group(1), number)
                        : new Drafted(parts.group(1), number));
    }

    /** All that was deployed with this version of a process. @param service the process's key */
    record Deployed(String service, int version) implements Edition {
        @Override
        public String text() {
            return service + ":" + version;
        }
    }

    /** @param revision from 1 */
    record Drafted(String draft, int revision) implements Edition {
        @Override
        public String text() {
            return draft + "~" + revision;
        }
    }
}
