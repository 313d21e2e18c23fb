package org.chancery.audit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.FormatError;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.ledger.verify.StrictJson;

/**
 * The data in a case's proof page: a base64 block of canonical JSON (RFC 8785), embedded in a template that is fixed
 * for each program version.
 *
 * @param address URL of the issuer's {@code /verify}; not part of any proof
 * @param subject the case's pseudonym; if empty, the first case that the first record names
 * @param key the log's witness policy, or only its verifier key; trusted only by the page's own script
 * @param receipts receipt texts of the case's records, in log order
 * @param deployment receipt of the record that deployed the model; empty if the page has no files
 * @param files files of that deployment, by name
 * @param history the log's key history when the page was created
 * @param zone the issuer's IANA time zone, used and named in displayed times; not part of any proof
 */
public record ProofPageData(
        String address,
        Optional<String> subject,
        String key,
        List<String> receipts,
        String deployment,
        SortedMap<String, String> files,
        KeyHistory history,
        String zone) {

    /** Largest page in bytes. */
    public static final int MAX_BYTES = 16 * 1024 * 1024;

    private static final String OPEN = "<script type=\"application/octet-stream\" id=\"chancery-case\">";
    private static final String CLOSE = "</script>";
    private static final Pattern ZONE = Pattern.compile("[A-Za-z0-9+\\-_/:]{1,64}");
    private static final Pattern URL_PATTERN = Pattern.compile("https?://[^\\s\"<>\\\\^`{|}]{1,200}");

    public ProofPageData {
        receipts = List.copyOf(receipts);
        files = new TreeMap<>(files);
    }

    /**
     * A parsed page.
     *
     * @param data the content of its data block
     * @param templateHash hex SHA-256 of the text around the block
     */
    record Parsed(ProofPageData data, String templateHash) {}

    /** Returns whether a file looks like a page rather than a receipt. */
    static boolean isPage(byte[] file) {
        String start = new String(file, 0, Math.min(file.length, 100), StandardCharsets.UTF_8);
        return start.stripLeading().regionMatches(true, 0, "<!doctype html>", 0, 15);
    }

    /** Returns the key that the page names as its signer: that of the policy's first line. */
    String logKey() {
        return key.startsWith("log ") ? key.split("[ \n]", 3)[1] : key;
    }

    static Parsed parse(byte[] file) throws MalformedTextException {
        String text = CanonicalParser.utf8(file).orElseThrow(ProofPageData::notAPage);
        int open = text.indexOf(OPEN);
        int from = open + OPEN.length();
        int to = open < 0 ? -1 : text.indexOf(CLOSE, from);
        if (to < 0 || file.length > MAX_BYTES) {
            throw notAPage();
        }
        byte[] template = (text.substring(0, from) + text.substring(to)).getBytes(StandardCharsets.UTF_8);
        ProofPageData data = CanonicalParser.base64(text.substring(from, to))
                .flatMap(CanonicalParser::utf8)
                .flatMap(ProofPageData::read)
                .orElseThrow(ProofPageData::notAPage);
        return new Parsed(data, HexFormat.of().formatHex(MerkleHasher.sha256(template)));
    }

    private static MalformedTextException notAPage() {
        return new MalformedTextException(1, FormatError.NOT_A_PAGE);
    }

    private static Optional<ProofPageData> read(String json) {
        return StrictJson.parseObject(json)
                .flatMap(ProofPageData::of)
                .filter(data -> data.json().equals(json));
    }

    private static Optional<ProofPageData> of(Map<String, Object> fields) {
        List<?> history = fields.get("history") instanceof List<?> historyJson ? historyJson : List.of();
        if (fields.get("address") instanceof String url
                && URL_PATTERN.matcher(url).matches()
                && fields.get("key") instanceof String key
                && fields.get("deployment") instanceof String deployment
                && fields.get("receipts") instanceof List<?> receipts
                && fields.get("files") instanceof Map<?, ?> named
                && receipts.stream().allMatch(String.class::isInstance)
                && history.stream().allMatch(String.class::isInstance)
                && history.size() < KeyHistory.MAX_RECEIPTS
                && fields.get("zone") instanceof String zone
                && named.values().stream().allMatch(String.class::isInstance)
                && ZONE.matcher(zone).matches()) {
            SortedMap<String, String> files = new TreeMap<>();
            named.forEach((name, content) -> files.put((String) name, (String) content));
            List<String> texts = receipts.stream().map(String.class::cast).toList();
            KeyHistory keys =
                    new KeyHistory(history.stream().map(String.class::cast).toList());
            Optional<String> subject = fields.get("case") instanceof String name ? Optional.of(name) : Optional.empty();
            return Optional.of(new ProofPageData(url, subject, key, texts, deployment, files, keys, zone));
        }
        return Optional.empty();
    }

    private String json() {
        String named = files.entrySet().stream()
                .map(file -> StrictJson.quote(file.getKey()) + ":" + StrictJson.quote(file.getValue()))
                .collect(Collectors.joining(","));
        String historyJson = history.receipts().isEmpty() ? "" : ",\"history\":" + toJsonArray(history.receipts());
        String caseJson =
                subject.map(name -> ",\"case\":" + StrictJson.quote(name)).orElse("");
        return "{\"address\":" + StrictJson.quote(address) + caseJson + ",\"deployment\":"
                + StrictJson.quote(deployment)
                + ",\"files\":{" + named + "}" + historyJson + ",\"key\":" + StrictJson.quote(key) + ",\"receipts\":"
                + toJsonArray(receipts) + ",\"v\":" + version()
                + ",\"zone\":" + StrictJson.quote(zone) + "}";
    }

    /** The version also says whether a key history is present; the browser verifier requires both to agree. */
    private int version() {
        return history.receipts().isEmpty() ? 2 : 3;
    }

    private static String toJsonArray(List<String> texts) {
        return texts.stream().map(StrictJson::quote).collect(Collectors.joining(",", "[", "]"));
    }

    /**
     * Renders the page.
     *
     * @throws IllegalArgumentException if the URL is not http or https or exceeds 200 characters, or the zone
     *     name is invalid
     */
    public String render() {
        if (!ZONE.matcher(zone).matches()) {
            throw new IllegalArgumentException("not a time zone for a page: " + zone);
        }
        if (!URL_PATTERN.matcher(address).matches()) {
            throw new IllegalArgumentException("invalid URL for a page: " + address);
        }
        String block = Base64.getEncoder().encodeToString(json().getBytes(StandardCharsets.UTF_8));
        String template = resource("page.html");
        int at = template.indexOf(OPEN)
                + OPEN.length(); // the first occurrence: the script below contains the same marker
        return template.substring(0, at) + block + template.substring(at);
    }

    /** Loads a page resource built from {@code src/main/page}. */
    static String resource(String name) {
        try (InputStream in = ProofPageData.class.getResourceAsStream("/org/chancery/ledger/page/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
