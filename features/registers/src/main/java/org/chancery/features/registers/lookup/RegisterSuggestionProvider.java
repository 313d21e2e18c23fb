package org.chancery.features.registers.lookup;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.form.SuggestionProvider;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.features.registers.HoldingService;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterField;
import org.chancery.features.registers.RegisterService;
import org.chancery.features.registers.RegisterService.Entry;
import org.springframework.stereotype.Component;

/** Suggests the entries that apply today and that the user may read, by their key or an indexed field. */
@Component
record RegisterSuggestionProvider(Engine engine, ModelTextCache texts, MessageBundles messages)
        implements SuggestionProvider {

    private static final int MAX_SUGGESTIONS = 20;
    private static final int MAX_OPTIONS = 1_000;

    @Override
    public List<Suggestion> suggest(Actor user, String register, String prefix) {
        RegisterService registers = engine.service(RegisterService.class);
        try {
            RegisterDeclaration declaration = registers.get(user, register).declaration();
            if (declaration.personal()) {
                return List.of();
            }
            return Stream.concat(Stream.of(declaration.key()), declaration.indexes().stream())
                    .flatMap(field -> registers.search(user, register, field, prefix, "").entries().stream())
                    .map(Entry::key)
                    .distinct()
                    .flatMap(key -> registers.findPublic(user, register, key).stream())
                    .filter(entry -> !entry.closed())
                    .limit(MAX_SUGGESTIONS)
                    .map(entry -> toSuggestion(declaration, entry))
                    .toList();
        } catch (EngineException.NotFound closedToThisUser) {
            return List.of();
        }
    }

    @Override
    public List<Suggestion> listOwn(Actor user, String applicant, String source, Locale locale) {
        if (!source.startsWith(HoldingService.LOOKUP)) {
            return List.of();
        }
        return engine.service(HoldingService.class).list(user, applicant).stream()
                .filter(holding -> source.equals(HoldingService.LOOKUP + holding.register()))
                .map(holding -> new Suggestion(holding.key(), describe(holding, locale), Map.of()))
                .toList();
    }

    @Override
    public Map<String, String> listOptions(String register, Locale locale) {
        RegisterService registers = engine.service(RegisterService.class);
        String key =
                registers.get(RegisterService.ANONYMOUS, register).declaration().key();
        String preferred = locale.getLanguage().equals("en") ? "nameEn" : "name";
        Map<String, String> names = new HashMap<>();
        for (Optional<String> after = Optional.of(""); after.isPresent() && names.size() < MAX_OPTIONS; ) {
            RegisterService.Page page = registers.search(RegisterService.ANONYMOUS, register, key, "", after.get());
            for (Entry entry :
                    page.entries().stream().filter(found -> !found.closed()).toList()) {
                Object name = entry.values().getOrDefault("name", entry.key());
                names.put(entry.key(), CaseValues.toText(entry.values().getOrDefault(preferred, name)));
            }
            after = page.next();
        }
        return names;
    }

    /** Returns the title, with the balance or else the key. */
    private String describe(HoldingService.Holding holding, Locale locale) {
        HoldingFormatter words =
                new HoldingFormatter(holding, texts.get(holding.definitionId(), locale), messages, locale);
        List<String> details = words.facts().values().stream().limit(1).toList();
        return Stream.concat(Stream.of(words.title()), details.stream()).collect(Collectors.joining(" · "));
    }

    private static Suggestion toSuggestion(RegisterDeclaration declaration, Entry entry) {
        Map<String, Object> columns = new HashMap<>(entry.values());
        String description = declaration.indexes().stream()
                .map(columns::get)
                .filter(Objects::nonNull)
                .map(CaseValues::toText)
                .collect(Collectors.joining(" · "));
        columns.replaceAll((key, value) -> RegisterField.toJson(value));
        return new Suggestion(entry.key(), description, columns);
    }
}
