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
public record Officers(List<Officer> all) {

    private static final String UNTIL = "until ";
    private static final Pattern AROUND = Pattern.compile("^[ \t]+|[ \t]+$");

    /** @param until index of the first entry that this key cannot authorise */
    public record Officer(VerifierKey key, long until) {

        /** Returns whether the key can authorise new changes. */
        public boolean holdsOffice() {
            return until == Long.MAX_VALUE;
        }
    }

    public Officers {
        all = List.copyOf(all);
    }

    /**
     * Parses the file.
     *
     * @throws MalformedTextException with the line number; also for a duplicate key under any name, or an empty list
     */
    public static Officers parse(String file) throws MalformedTextException {
        List<Officer> all = new ArrayList<>();
        int line = 0;
        for (String text : file.lines()
                .map(AROUND::matcher)
                .map(around -> around.replaceAll(""))
                .toList()) {
            line++;
            if (!text.isEmpty() && !text.startsWith("#")) {
                Officer officer = officer(text, line);
                if (all.stream().anyMatch(other -> isOneKey(other, officer))) {
                    throw new MalformedTextException(line, Flaw.BAD_KEY);
                }
                all.add(officer);
            }
        }
        if (all.isEmpty()) {
            throw new MalformedTextException(Math.max(1, line), Flaw.BAD_KEY);
        }
        return new Officers(all);
    }

    /** Two names for one key would defeat the two-person rule. */
    private static boolean isOneKey(Officer one, Officer other) {
        return Arrays.equals(one.key().publicKey(), other.key().publicKey());
    }

    private static Officer officer(String text, int line) throws MalformedTextException {
        boolean former = text.startsWith(UNTIL);
        String[] words = text.split(" ", 3);
        OptionalLong until = former ? Canonical.number(words[1]) : OptionalLong.of(Long.MAX_VALUE);
        if (until.isEmpty() || words.length != (former ? 3 : 1)) {
            throw new MalformedTextException(line, Flaw.BAD_KEY);
        }
        try {
            return new Officer(VerifierKey.parse(words[words.length - 1]), until.getAsLong());
        } catch (MalformedTextException e) {
            throw new MalformedTextException(line, Flaw.BAD_KEY);
        }
    }

    /**
     * Returns the record's key events if enough of these officers authorised them, otherwise none.
     *
     * @param origin the log's name
     * @param index zero-based index of the record
     */
    public List<KeyEvent> ordered(String record, String origin, long index) {
        KeyRecord told = KeyRecord.of(record, origin);
        return told.orderedBy(Optional.of(this), index) instanceof KeyAuthority.Ordered ? told.events() : List.of();
    }

    /** Returns the active officers. */
    Officers present() {
        return new Officers(all.stream().filter(Officer::holdsOffice).toList());
    }

    /** Returns whether the key can authorise the entry at this index. */
    boolean mayOrder(VerifierKey key, long index) {
        return all.stream().anyMatch(officer -> officer.key().equals(key) && index < officer.until());
    }
}
