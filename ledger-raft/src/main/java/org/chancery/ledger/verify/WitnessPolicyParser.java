package org.chancery.ledger.verify;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses C2SP tlog-policy, "Policy file syntax and structure". Use one instance per file. */
final class WitnessPolicyParser {

    private static final int MAX_URL_LENGTH = 200;

    private static final Pattern URL_PATTERN = Pattern.compile(
            "https?://(?:[A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+\\])(?::[0-9]{1,5})?"
                    + "(?:/(?:[A-Za-z0-9._~!$&'()*+,;=:@/-]|%[0-9A-Fa-f]{2})*)?",
            Pattern.CASE_INSENSITIVE);

    private final List<WitnessPolicy.Log> logs = new ArrayList<>();
    private final List<WitnessPolicy.Witness> witnesses = new ArrayList<>();
    private final Map<String, WitnessPolicy.Quorum> named = new HashMap<>();
    private final Set<String> grouped = new HashSet<>();
    private final Set<String> keys = new HashSet<>();
    private Optional<WitnessPolicy.Quorum> quorum = Optional.empty();

    WitnessPolicyParser() {
        named.put("none", new WitnessPolicy.Quorum.None());
    }

    WitnessPolicy parse(String file) throws MalformedTextException {
        int number = 0;
        for (String line : file.split("\n", -1)) {
            try {
                parseLine(line);
                number++;
            } catch (MalformedTextException e) {
                throw e.withLineOffset(number);
            }
        }
        if (quorum.isEmpty()) {
            throw new MalformedTextException(number, FormatError.NO_POLICY_QUORUM);
        }
        return new WitnessPolicy(logs, witnesses, quorum.get());
    }

    private void parseLine(String line) throws MalformedTextException {
        require(line.chars().noneMatch(c -> c < ' ' && c != '\t' || c == 0x7f), FormatError.CONTROL_CHARACTER);
        List<String> tokens = Arrays.stream(line.split("[ \t]+"))
                .filter(token -> !token.isEmpty())
                .toList();
        if (tokens.isEmpty() || tokens.getFirst().startsWith("#")) {
            return;
        }
        List<String> rest = tokens.subList(1, tokens.size());
        switch (tokens.getFirst()) {
            case "log" -> parseLog(rest);
            case "witness" -> parseWitness(rest);
            case "group" -> parseGroup(rest);
            case "quorum" -> parseQuorum(rest);
            default -> throw new MalformedTextException(1, FormatError.BAD_POLICY_LINE);
        }
    }

    private void parseLog(List<String> tokens) throws MalformedTextException {
        require(tokens.size() == 1 || tokens.size() == 2, FormatError.BAD_POLICY_LINE);
        VerifierKey key = VerifierKey.parse(tokens.getFirst());
        requireNewKey("log", key.publicKey());
        logs.add(new WitnessPolicy.Log(key, url(tokens, 1)));
    }

    private void parseWitness(List<String> tokens) throws MalformedTextException {
        require(tokens.size() == 2 || tokens.size() == 3, FormatError.BAD_POLICY_LINE);
        WitnessKey key = WitnessKey.parse(tokens.get(1));
        requireNewKey("witness", key.publicKey());
        Optional<URI> url = url(tokens, 2);
        require(url.isEmpty() || isValidEndpoint(url.get()), FormatError.BAD_POLICY_ADDRESS);
        WitnessPolicy.Witness witness = new WitnessPolicy.Witness(tokens.getFirst(), key, url);
        witnesses.add(witness);
        define(witness.label(), new WitnessPolicy.Quorum.One(witness));
    }

    private void parseGroup(List<String> tokens) throws MalformedTextException {
        require(tokens.size() >= 3, FormatError.BAD_POLICY_LINE);
        List<WitnessPolicy.Quorum> members = new ArrayList<>();
        for (String member : tokens.subList(2, tokens.size())) {
            // Each name may be in one group only, so that no witness counts twice.
            require(
                    !member.equals("none") && named.containsKey(member) && grouped.add(member),
                    FormatError.BAD_POLICY_NAME);
            members.add(named.get(member));
        }
        OptionalLong needed = switch (tokens.get(1)) {
            case "any" -> OptionalLong.of(1);
            case "all" -> OptionalLong.of(members.size());
            default -> CanonicalParser.number(tokens.get(1));
        };
        require(
                needed.isPresent() && needed.getAsLong() >= 1 && needed.getAsLong() <= members.size(),
                FormatError.BAD_POLICY_LINE);
        define(tokens.getFirst(), new WitnessPolicy.Quorum.Threshold((int) needed.getAsLong(), members));
    }

    private void parseQuorum(List<String> tokens) throws MalformedTextException {
        require(tokens.size() == 1, FormatError.BAD_POLICY_LINE);
        require(quorum.isEmpty(), FormatError.NO_POLICY_QUORUM);
        require(named.containsKey(tokens.getFirst()), FormatError.BAD_POLICY_NAME);
        quorum = Optional.of(named.get(tokens.getFirst()));
    }

    private void define(String name, WitnessPolicy.Quorum definition) throws MalformedTextException {
        require(named.putIfAbsent(name, definition) == null, FormatError.BAD_POLICY_NAME);
    }

    /** Two names for one key would let one signer count twice. */
    private void requireNewKey(String role, byte[] publicKey) throws MalformedTextException {
        require(keys.add(role + " " + HexFormat.of().formatHex(publicKey)), FormatError.BAD_POLICY_NAME);
    }

    private static Optional<URI> url(List<String> tokens, int index) throws MalformedTextException {
        try {
            return tokens.size() > index ? Optional.of(new URI(tokens.get(index))) : Optional.empty();
        } catch (URISyntaxException e) {
            throw new MalformedTextException(1, FormatError.BAD_POLICY_LINE);
        }
    }

    /** C2SP tlog-witness needs an HTTP base URL; {@code policy.js} applies the same rule. */
    private static boolean isValidEndpoint(URI url) {
        String text = url.toString();
        return text.length() <= MAX_URL_LENGTH && URL_PATTERN.matcher(text).matches() && url.getHost() != null;
    }

    private static void require(boolean condition, FormatError error) throws MalformedTextException {
        if (!condition) {
            throw new MalformedTextException(1, error);
        }
    }
}
