package org.chancery.features.access.engine;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.json.DeclarationNode;
import org.chancery.engine.spi.disclosure.DisclosureGate;
import org.chancery.engine.spi.expression.CompiledDecision;
import org.chancery.engine.spi.template.TemplateProperties;

/**
 * What a file {@code NAME.access} declares, with its decision. Thread-safe.
 *
 * @param register empty if the policy is about the cases of a service
 * @param service empty if it is about a register
 * @param sensitive the fields that each need a consent of their own
 * @param vault whether the register's fields are sections of people's vaults
 * @param issuers the departments that may deliver records into the vault
 * @param evidence whether the decision is asked about that channel, which a row for any channel must not open by
 *     accident
 * @param answers the decision's earlier results; empty if it depends on the time
 */
record AccessPolicy(
        String register,
        String service,
        Map<String, Purpose> purposes,
        Set<String> sensitive,
        boolean vault,
        Set<String> issuers,
        boolean evidence,
        CompiledDecision decision,
        Optional<Map<List<Object>, Optional<String>>> answers) {

    static final String SUFFIX = ".access";

    /** Applies where a pack declares nothing. */
    static final AccessPolicy DEFAULT = readDefault();

    private static final int MAX_ANSWERS = 2_000;
    private static final String NAME = "[A-Za-z_][\\w.-]{0,63}";
    private static final String REASON = "[a-z0-9-]{1,64}";

    /** A department's code. The other seals are not a department's, or cannot sign with ES256. */
    private static final String ISSUER = "(?!(issuer|office|tsa)(-.*)?$|.*-sm2$)" + TemplateProperties.CODE;

    private static final Set<String> INPUTS =
            Set.of("channel", "department", "purpose", "field", "consent", "emergency");

    /** @param fields those that its departments may ask for */
    record Purpose(List<String> departments, List<String> legalBasis, List<String> fields) {}

    /** The inputs of the decision for one field. */
    record Question(String channel, String department, String purpose, String field, boolean emergency) {}

    /** Returns the id of the decision that a declaration names. */
    static String parseDecisionId(String file) {
        return parseRules(file).text("decision", NAME);
    }

    private static DeclarationNode parseRules(String file) {
        return DeclarationNode.parse(file, "access", "access.rule").object("access");
    }

    /**
     * @param dmn the file that has its decision
     * @throws NotPermitted with the code of the first error
     */
    static AccessPolicy parse(String file, String dmn) {
        DeclarationNode rules = parseRules(file);
        rules.require(rules.has("register") != rules.has("service"), "register");
        rules.require(rules.has("register") || !rules.has("purposes"), "purposes");
        rules.require(rules.has("register") || !rules.has("vault"), "vault");
        rules.require(rules.has("service") || !rules.has("evidence"), "evidence");
        Map<String, Purpose> purposes = new LinkedHashMap<>();
        for (DeclarationNode purpose : rules.objects("purposes")) {
            purpose.require(purpose.name().matches(NAME), purpose.name());
            Purpose parsed = new Purpose(
                    purpose.texts("departments", TemplateProperties.CODE),
                    List.of(purpose.text("legalBasis", "[^\\p{C}]{1,300}").split("\\s*;\\s*")),
                    purpose.texts("fields", TemplateProperties.VARIABLE));
            purpose.require(!parsed.departments().isEmpty(), "departments");
            purpose.require(!parsed.fields().isEmpty(), "fields");
            purposes.put(purpose.name(), parsed);
        }
        CompiledDecision decision =
                CompiledDecision.parseAll(dmn.getBytes(StandardCharsets.UTF_8)).get(parseDecisionId(file));
        decision.inputs().keySet().stream()
                .filter(input -> !INPUTS.contains(input))
                .findFirst()
                .ifPresent(input -> {
                    throw new NotPermitted("access.input", Map.of("name", input));
                });
        return new AccessPolicy(
                rules.optionalText("register", TemplateProperties.CODE).orElse(""),
                rules.optionalText("service", NAME).orElse(""),
                purposes,
                Set.copyOf(rules.texts("sensitive", TemplateProperties.VARIABLE)),
                rules.flag("vault"),
                Set.copyOf(rules.texts("issuers", ISSUER)),
                rules.flag("evidence"),
                decision,
                dmn.contains("decisionTime") ? Optional.empty() : Optional.of(new ConcurrentHashMap<>()));
    }

    private static AccessPolicy readDefault() {
        try (InputStream in = AccessPolicy.class.getResourceAsStream("default-policy.dmn")) {
            return new AccessPolicy(
                    "",
                    "",
                    Map.of(),
                    Set.of(),
                    false,
                    Set.of(),
                    false,
                    CompiledDecision.parseAll(in.readAllBytes()).get("default-policy"),
                    Optional.of(new ConcurrentHashMap<>()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String target(String register, String service) {
        return register.isEmpty() ? "service " + service : "register " + register;
    }

    Optional<Purpose> findPurpose(String name, String department) {
        return Optional.ofNullable(purposes.get(name))
                .filter(purpose -> purpose.departments().contains(department));
    }

    /** Returns whether only a consent lets the department read one of the purpose's fields. */
    boolean needsConsent(String purpose, String department, Instant at, ZoneId zone) {
        return purposes.get(purpose).fields().stream()
                .flatMap(field -> Stream.of("request", "step")
                        .map(channel -> new Question(channel, department, purpose, field, false)))
                .anyMatch(question -> findRefusal(question, false, at, zone).isPresent()
                        && findRefusal(question, true, at, zone).isEmpty());
    }

    /**
     * Returns the code of the reason for which the first matching row refuses, or empty if it permits. Without a row it
     * refuses.
     *
     * @throws NotPermitted if the decision cannot be evaluated
     */
    Optional<String> findRefusal(Question question, boolean consent, Instant at, ZoneId zone) {
        if (answers.isEmpty()) {
            return evaluate(question, consent, at, zone);
        }
        if (answers.get().size() > MAX_ANSWERS) {
            answers.get().clear();
        }
        return answers.get()
                .computeIfAbsent(List.of(question, consent, zone), key -> evaluate(question, consent, at, zone));
    }

    private Optional<String> evaluate(Question question, boolean consent, Instant at, ZoneId zone) {
        Map<String, Object> inputs = Map.of(
                "channel", question.channel(),
                "department", question.department(),
                "purpose", question.purpose(),
                "field", question.field(),
                "consent", consent,
                "emergency", question.emergency());
        Map<String, Object> row = decision.evaluate(inputs::get, zone, at).rows().stream()
                .findFirst()
                .orElse(Map.of());
        return Boolean.TRUE.equals(row.get("permit"))
                ? Optional.empty()
                : Optional.of(
                        row.get("reason") instanceof String reason && reason.matches(REASON)
                                ? reason
                                : DisclosureGate.NOT_ALLOWED);
    }
}
