package org.chancery.features.city.twin;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.model.ModelFiles;

/** The domains of a city: those that are built in, followed by those of the deployed packs. Immutable. */
public final class CityDomains {

    /** The files are resources beside this class. Their order is that of the layers and figures on the screen. */
    public static final CityDomains BUILT_IN = new CityDomains(
            Stream.of("base", "traffic", "air", "energy", "facilities", "parcels", "cases", "environment")
                    .map(name -> CityDomain.parse(readBuiltIn(name)).orElseThrow())
                    .toList());

    private final List<CityDomain> domains;
    private final CityDomain all;
    private final Map<String, CityDomain.Text> texts = new HashMap<>();

    private CityDomains(List<CityDomain> domains) {
        this.domains = domains;
        all = new CityDomain(
                merge(CityDomain::attributes),
                merge(CityDomain::types),
                merge(CityDomain::layers),
                merge(CityDomain::figures),
                merge(CityDomain::alerts),
                merge(CityDomain::walls));
        all.types().forEach((name, type) -> texts.put("city.type." + name, type.label()));
        all.alerts().forEach((name, alert) -> texts.put("alert.rule." + name, alert.label()));
        all.attributes().forEach((name, attribute) -> {
            texts.put("city.attribute." + name, attribute.label());
            attribute.unit().ifPresent(unit -> texts.put("city.unit." + name, unit));
            attribute.values().forEach((value, label) -> texts.put("city.value." + name + "." + value, label));
        });
    }

    /** Returns the built-in domains and those of the packs. A file that cannot be parsed is left out. */
    public static CityDomains of(Collection<ModelFiles> packs) {
        Stream<CityDomain> declared = packs.stream()
                .flatMap(pack -> pack.filterBySuffix(CityDomain.SUFFIX).values().stream())
                .flatMap(file -> CityDomain.parse(file).stream());
        return new CityDomains(
                Stream.concat(BUILT_IN.domains.stream(), declared).toList());
    }

    /** Returns everything that the domains declare. If two declare a name, the first wins. */
    public CityDomain all() {
        return all;
    }

    public Optional<CityDomain.Type> type(String name) {
        return Optional.ofNullable(all.types().get(name));
    }

    public Optional<CityDomain.Attribute> attribute(String name) {
        return Optional.ofNullable(all.attributes().get(name));
    }

    public Optional<CityDomain.Layer> layer(String name) {
        return Optional.ofNullable(all.layers().get(name));
    }

    /** Returns how a type reports an attribute; empty unless the type declares it. */
    public Optional<CityDomain.Reading> reading(String type, String attribute) {
        return type(type).map(declared -> declared.attributes().get(attribute));
    }

    public boolean isFrom(String type, CityDomain.Source source) {
        return type(type).filter(declared -> declared.isFrom(source)).isPresent();
    }

    /** Returns a declared label by the key that it would have in a message bundle, such as {@code city.type.Lamp}. */
    public Optional<String> findText(String key, Locale locale) {
        return Optional.ofNullable(texts.get(key)).map(text -> text.in(locale.getLanguage()));
    }

    /** Returns what an entity lacks that its type requires, in English. */
    public Stream<String> findViolations(CityEntity entity) {
        List<String> violations = new ArrayList<>();
        type(entity.type()).ifPresent(type -> {
            if (type.requires().contains(CityVocabulary.LOCATION)
                    && entity.location()
                            .filter(place -> place.getDimension() == 0)
                            .isEmpty()) {
                violations.add("location must be a Point.");
            }
            if (type.requires().contains(CityVocabulary.IN_DISTRICT)) {
                checkLink(entity, CityVocabulary.IN_DISTRICT, List.of(CityVocabulary.DISTRICT), violations);
            }
            if (!type.observes().isEmpty()) {
                checkLink(entity, CityVocabulary.OBSERVES, type.observes(), violations);
            }
        });
        return violations.stream();
    }

    private static void checkLink(CityEntity entity, String link, List<String> types, List<String> violations) {
        List<String> ids = entity.links(link);
        if (ids.size() != 1
                || types.stream().noneMatch(type -> ids.getFirst().startsWith(CityVocabulary.id(type, "")))) {
            violations.add(link + " must point to one " + String.join(" or ", types) + ".");
        }
    }

    private <T> Map<String, T> merge(Function<CityDomain, Map<String, T>> section) {
        Map<String, T> merged = new LinkedHashMap<>();
        domains.forEach(domain -> section.apply(domain).forEach(merged::putIfAbsent));
        return Collections.unmodifiableMap(merged);
    }

    private static String readBuiltIn(String name) {
        try (InputStream in = CityDomains.class.getResourceAsStream(name + CityDomain.SUFFIX)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
