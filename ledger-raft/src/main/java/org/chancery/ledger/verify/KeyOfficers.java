package org.chancery.ledger.verify;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * The officers who may authorise log key changes, from {@code officers.vkey}: one verifier key per line, named after
 * the office rather than the person. A former officer is listed as {@code until INDEX VKEY} and can authorise only
 * earlier entries. Empty lines, lines starting with {@code #} and surrounding spaces and tabs are ignored.
 */
public record KeyOfficers(List<Officer> all) {

    private static final String UNTIL = "until ";
    private static final Pattern PADDING = Pattern.compile("^[ \t]+|[ \t]+$");

    /** @param until index of the first entry that this key cannot authorise */
    public record Officer(VerifierKey key, long until) {

        /** Returns whether the key can authorise new changes. */
        public boolean isActive() {
            return until == Long.MAX_VALUE;
        }
    }

    public KeyOfficers {
        all = List.copyOf(all);
    }

    /**
     * Parses the file.
     *
     * @throws MalformedTextException with the line number; also for a duplicate key under any name, or an empty list
     */
    public static KeyOfficers parse(String file) throws MalformedTextException {
        List<Officer> all = new ArrayList<>();
        int line = 0;
        for (String text : file.lines()
                .map(PADDING::matcher)
                .map(matcher -> matcher.replaceAll(""))
                .toList()) {
            line++;
            if (!text.isEmpty() && !text.startsWith("#")) {
                Officer officer = parseOfficer(text, line);
                if (all.stream().anyMatch(other -> hasSameKey(other, officer))) {
                    throw new MalformedTextException(line, FormatError.BAD_KEY);
                }
                all.add(officer);
            }
        }
        if (all.isEmpty()) {
            throw new MalformedTextException(Math.max(1, line), FormatError.BAD_KEY);
        }
        return new KeyOfficers(all);
    }

    /** Two names for one key would defeat the two-person rule. */
    private static boolean hasSameKey(Officer one, Officer other) {
        return Arrays.equals(one.key().publicKey(), other.key().publicKey());
    }

    private static Officer parseOfficer(String text, int line) throws MalformedTextException {
        boolean former = text.startsWith(UNTIL);
        String[] fields = text.split(" ", 3);
        OptionalLong until = former ? CanonicalParser.number(fields[1]) : OptionalLong.of(Long.MAX_VALUE);
        if (until.isEmpty() || fields.length != (former ? 3 : 1)) {
            throw new MalformedTextException(line, FormatError.BAD_KEY);
        }
        return VerifierKey.tryParse(fields[fields.length - 1])
                .map(key -> new Officer(key, until.getAsLong()))
                .orElseThrow(() -> new MalformedTextException(line, FormatError.BAD_KEY));
    }

    /**
     * Returns the record's key events if enough of these officers authorised them, otherwise none.
     *
     * @param origin the log's name
     * @param index zero-based index of the record
     */
    public List<KeyEvent> authorizedEvents(String record, String origin, long index) {
        KeyChangeRecord parsed = KeyChangeRecord.of(record, origin);
        return parsed.checkAuthority(Optional.of(this), index) instanceof KeyAuthority.Authorized
                ? parsed.events()
                : List.of();
    }

    /** Returns the active officers. */
    KeyOfficers active() {
        return new KeyOfficers(all.stream().filter(Officer::isActive).toList());
    }

    /** Returns whether the key can authorise the entry at this index. */
    boolean canAuthorize(VerifierKey key, long index) {
        return all.stream().anyMatch(officer -> officer.key().equals(key) && index < officer.until());
    }
}
