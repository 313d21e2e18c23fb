package org.chancery.engine.conformance;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.chancery.engine.spi.conformance.CheckerFinding;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A checker's statement that an ended case followed its model, or where it did not. A key holder signs
 * {@link #statement}, which contains no personal identifiers or withheld facts.
 *
 * @param origin the log's origin
 * @param size the checked tree size; greater than the index of the case's last leaf
 * @param root that tree's root hash, as in the checkpoint of that size
 */
public record CaseCertificate(String origin, long size, String root, CaseConformance result) {

    private static final int VERSION = 1;
    private static final CheckerFindingFormatter MESSAGES = new CheckerFindingFormatter(Locale.ENGLISH);
    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    public CaseCertificate {
        if (result.lastLeaf() >= size) {
            throw new IllegalArgumentException(
                    "a tree of " + size + " does not contain leaf " + result.lastLeaf() + " of the case");
        }
    }

    /** Creates a certificate; empty if the case has not ended. */
    public static Optional<CaseCertificate> of(String origin, long size, String root, CaseConformance result) {
        return result.ended().map(ended -> new CaseCertificate(origin, size, root, result));
    }

    /**
     * Returns the bytes to sign: JSON with sorted keys and no white space (RFC 8785), containing only strings and
     * integers. {@code verdict} is {@code followed}, {@code deviated}, {@code recorded} or {@code not-judged}.
     * {@code deviations}, {@code recorded} (omitted if empty) and {@code notJudged} are in log order, so the first
     * deviation is where the case left its model. So are the {@code premises}, which are omitted if empty.
     */
    public byte[] statement() {
        Map<String, Object> members = new TreeMap<>();
        members.put("v", VERSION);
        members.put("type", "case-certificate");
        members.put("origin", origin);
        members.put("size", size);
        members.put("root", root);
        members.put("case", result.caseName());
        result.model().ifPresent(model -> {
            members.put("process", model.key());
            members.put("version", model.version());
            members.put("model", model.hash());
        });
        members.put("first", result.firstLeaf());
        members.put("last", result.lastLeaf());
        members.put("steps", result.steps());
        result.ended().ifPresent(ended -> members.put("ended", ended.toString()));
        members.put("verdict", verdict());
        members.put("deviations", toJson(result.deviations()));
        if (!result.recorded().isEmpty()) {
            members.put("recorded", toJson(result.recorded()));
        }
        members.put("notJudged", toJson(result.unchecked()));
        if (!result.premises().isEmpty()) {
            members.put("premises", toJson(result.premises()));
        }
        try {
            return JSON.writeValueAsString(members).getBytes(StandardCharsets.UTF_8);
        } catch (JacksonException e) {
            throw new IllegalStateException("cannot serialise the certificate", e);
        }
    }

    private String verdict() {
        return switch (result.verdict()) {
            case CONFORMANT -> "followed";
            case DEVIATED -> "deviated";
            case RECORDED -> "recorded";
            case NOT_JUDGED -> "not-judged";
        };
    }

    private static List<Map<String, Object>> toJson(List<CheckerFinding> findings) {
        return findings.stream().map(CaseCertificate::toJson).toList();
    }

    private static Map<String, Object> toJson(CheckerFinding finding) {
        Map<String, Object> json = new TreeMap<>();
        json.put("leaf", finding.leaf());
        json.put("step", finding.step());
        json.put("element", finding.element());
        json.put("code", finding.code());
        json.put("details", new TreeMap<>(finding.details()));
        json.put("reason", MESSAGES.format(finding));
        return json;
    }
}
