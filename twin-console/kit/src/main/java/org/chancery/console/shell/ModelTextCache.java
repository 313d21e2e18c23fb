package org.chancery.console.shell;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.chancery.engine.api.model.DecisionModel;
import org.chancery.engine.api.model.ModelDescriptions;
import org.chancery.engine.api.model.ServiceOutline;
import org.chancery.engine.api.node.Engine;

/**
 * Caches the texts of deployed models by language. Deployed versions are immutable, so each is read once. Only the names
 * of options that come from a lookup are read again, when they are ten seconds old.
 */
public final class ModelTextCache {

    private static final long OPTIONS_NANOS = 10_000_000_000L;

    /** @param readAt as given by {@link System#nanoTime}; empty if the texts never change */
    private record Texts(Map<String, String> byKey, OptionalLong readAt) {}

    private final Supplier<ModelDescriptions> models;
    private final BiFunction<String, Locale, Map<String, String>> options;
    private final Map<String, Texts> cache = new ConcurrentHashMap<>();

    private final Map<String, List<DecisionModel>> decisions = new ConcurrentHashMap<>();
    private final Map<String, BpmnElementNames> diagrams = new ConcurrentHashMap<>();
    private final Map<String, ProcessName> processNames = new ConcurrentHashMap<>();
    private final Map<String, ServiceOutline> outlines = new ConcurrentHashMap<>();

    public ModelTextCache(Engine engine) {
        this(engine, (_, _) -> Map.of());
    }

    /** @param options returns the names of a lookup's entries by their keys */
    public ModelTextCache(Engine engine, BiFunction<String, Locale, Map<String, String>> options) {
        this.models = () -> engine.models();
        this.options = options;
    }

    /** Creates a cache for the models of a sandbox, whose ids mean something else on the node. */
    public ModelTextCache(ModelDescriptions sandbox) {
        this.models = () -> sandbox;
        this.options = (_, _) -> Map.of();
    }

    public Map<String, String> get(String definitionId, Locale locale) {
        String key = languageTag(locale) + ' ' + definitionId;
        Texts texts = cache.get(key);
        if (texts == null || texts.readAt().stream().anyMatch(at -> System.nanoTime() - at > OPTIONS_NANOS)) {
            texts = read(definitionId, locale);
            cache.put(key, texts);
        }
        return texts.byKey();
    }

    private Texts read(String definitionId, Locale locale) {
        Map<String, String> texts = new HashMap<>(models.get().texts(definitionId, languageTag(locale)));
        boolean changing = true;
        try {
            Map<String, ServiceOutline.Field> fields = outline(definitionId).fields();
            fields.forEach((key, field) -> field.optionSource()
                    .ifPresent(source -> options.apply(source, locale)
                            .forEach((value, name) -> texts.put("option." + key + "." + value, name))));
            changing = fields.values().stream()
                    .anyMatch(field -> field.optionSource().isPresent());
        } catch (RuntimeException unreadable) {
            // A broken model or a closed register must not break every list that names the service. Keys are shown
            // instead.
        }
        return new Texts(Map.copyOf(texts), changing ? OptionalLong.of(System.nanoTime()) : OptionalLong.empty());
    }

    /** Returns the id of a process's latest version. Not cached, because a release changes it. */
    public Optional<String> findLatestDefinition(String processKey) {
        return models.get().findLatestDefinitionId(processKey);
    }

    /** The key of a process, and its name in the diagram, or else its key. */
    record ProcessName(String key, String name) {}

    ProcessName processName(String definitionId) {
        return processNames.computeIfAbsent(definitionId, id -> {
            String key = models.get().version(id).key();
            return new ProcessName(key, diagram(id).names().getOrDefault(key, key));
        });
    }

    public ServiceOutline outline(String definitionId) {
        return outlines.computeIfAbsent(definitionId, models.get()::outline);
    }

    /** Returns the element's localised name, or otherwise the given diagram name, or its id. */
    public String elementName(String definitionId, String element, String fallback, Locale locale) {
        String text = get(definitionId, locale).get("element." + element);
        return Optional.ofNullable(text).orElse(fallback.isEmpty() ? element : fallback);
    }

    /** Returns the element's localised name, or otherwise its name in the diagram; empty if it has neither. */
    public Optional<String> findElementName(String definitionId, String element, Locale locale) {
        return Optional.ofNullable(get(definitionId, locale).get("element." + element))
                .or(() -> Optional.ofNullable(diagram(definitionId).names().get(element)));
    }

    /** Returns the model's text {@code party.NAME}, or otherwise the name. */
    public String partyName(String definitionId, String party, Locale locale) {
        return get(definitionId, locale).getOrDefault("party." + party, party);
    }

    /** Returns a sequence flow's source and target; empty if the process has no such flow. */
    Optional<BpmnElementNames.Flow> findFlow(String definitionId, String flow) {
        return Optional.ofNullable(diagram(definitionId).flows().get(flow));
    }

    private BpmnElementNames diagram(String definitionId) {
        return diagrams.computeIfAbsent(
                definitionId, id -> BpmnElementNames.parse(models.get().diagram(id)));
    }

    /**
     * Describes a decision rule by the model's text {@code rule.<id>}, or otherwise its description or id.
     *
     * @param model SHA-256 of the decision model, base64url without padding
     */
    public String ruleDescription(String definitionId, String model, String rule, Locale locale) {
        return Optional.ofNullable(get(definitionId, locale).get("rule." + rule))
                .or(() -> decisions.computeIfAbsent(model, this::loadDecisions).stream()
                        .flatMap(decision -> decision.rules().stream())
                        .filter(one ->
                                one.id().equals(rule) && !one.description().isEmpty())
                        .map(DecisionModel.Rule::description)
                        .findFirst())
                .orElse(rule);
    }

    private List<DecisionModel> loadDecisions(String hash) {
        return models.get()
                .findByHash(hash)
                .map(dmn -> DecisionModel.parseAll(new String(dmn, StandardCharsets.UTF_8)))
                .orElse(List.of());
    }

    /** Picks the text for the user's language from texts keyed by language tag, falling back to any other. */
    public static String localize(Map<String, String> byTag, Locale locale) {
        return Optional.ofNullable(byTag.get(languageTag(locale)))
                .or(() -> byTag.values().stream().findFirst())
                .orElse("");
    }

    private static String languageTag(Locale locale) {
        return locale.getLanguage().equals("en") ? "en" : "zh-CN";
    }
}
