package org.chancery.console.shell;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.Decision;
import org.chancery.engine.Engine;

/** Caches the texts of deployed models by language. Deployed versions are immutable, so each is read once. */
public final class ModelTexts {

    private final Engine engine;
    private final Map<String, Map<String, String>> known = new ConcurrentHashMap<>();

    private final Map<String, List<Decision>> decisions = new ConcurrentHashMap<>();
    private final Map<String, DiagramNames> diagrams = new ConcurrentHashMap<>();

    public ModelTexts(Engine engine) {
        this.engine = engine;
    }

    public Map<String, String> of(String definitionId, Locale locale) {
        String tag = tag(locale);
        return known.computeIfAbsent(
                tag + ' ' + definitionId, key -> engine.models().texts(definitionId, tag));
    }

    /** Returns the element's localised name, or otherwise the given diagram name, or its id. */
    public String element(String definitionId, String element, String otherwise, Locale locale) {
        String text = of(definitionId, locale).get("element." + element);
        return Optional.ofNullable(text).orElse(otherwise.isEmpty() ? element : otherwise);
    }

    /** Returns the element's localised name, or otherwise its name in the diagram; empty if it has neither. */
    public Optional<String> named(String definitionId, String element, Locale locale) {
        return Optional.ofNullable(of(definitionId, locale).get("element." + element))
                .or(() -> Optional.ofNullable(diagram(definitionId).names().get(element)));
    }

    /** Returns a sequence flow's source and target; empty if the process has no such flow. */
    Optional<DiagramNames.Way> way(String definitionId, String flow) {
        return Optional.ofNullable(diagram(definitionId).ways().get(flow));
    }

    private DiagramNames diagram(String definitionId) {
        return diagrams.computeIfAbsent(
                definitionId, id -> DiagramNames.in(engine.models().diagram(id)));
    }

    /**
     * Describes a decision rule by the model's text {@code rule.<id>}, or otherwise its description or id.
     *
     * @param model SHA-256 of the decision model, base64url without padding
     */
    public String rule(String definitionId, String model, String rule, Locale locale) {
        return Optional.ofNullable(of(definitionId, locale).get("rule." + rule))
                .or(() -> decisions.computeIfAbsent(model, this::decisions).stream()
                        .flatMap(decision -> decision.rules().stream())
                        .filter(one ->
                                one.id().equals(rule) && !one.description().isEmpty())
                        .map(Decision.Rule::description)
                        .findFirst())
                .orElse(rule);
    }

    private List<Decision> decisions(String hash) {
        return engine.models()
                .byHash(hash)
                .map(dmn -> Decision.in(new String(dmn, StandardCharsets.UTF_8)))
                .orElse(List.of());
    }

    /** Picks the text for the user's language from texts keyed by language tag, falling back to any other. */
    public static String choose(Map<String, String> byTag, Locale locale) {
        return Optional.ofNullable(byTag.get(tag(locale)))
                .or(() -> byTag.values().stream().findFirst())
                .orElse("");
    }

    private static String tag(Locale locale) {
        return locale.getLanguage().equals("en") ? "en" : "zh-CN";
    }
}
