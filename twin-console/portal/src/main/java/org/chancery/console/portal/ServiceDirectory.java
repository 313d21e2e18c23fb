package org.chancery.console.portal;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.nio.charset.StandardCharsets;
import java.text.Collator;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.page.FigureCache;
import org.chancery.console.search.TextIndex;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.PortalPaths;
import org.chancery.engine.api.model.CataloguePlacement;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.transparency.PublicCaseService;
import org.chancery.engine.api.transparency.PublishedTotals;
import org.springframework.stereotype.Component;
import org.springframework.web.util.UriUtils;

/** Caches what the portal says about services, so that its most visited pages do not query the database. Thread-safe. */
@Component
final class ServiceDirectory {

    private static final int MAX_GUIDES = 1_000;
    private static final int MAX_RESULTS = 10;

    /** A service with its texts in one language. */
    record Listing(ModelService.Service service, String title, String summary, Map<String, String> texts) {

        CataloguePlacement placement() {
            return service.placement();
        }

        String url() {
            return PortalPaths.HOME + "/" + UriUtils.encodePathSegment(service.key(), StandardCharsets.UTF_8);
        }

        Optional<String> text(String key) {
            return Optional.ofNullable(texts.get(key)).filter(text -> !text.isBlank());
        }

        /** Returns the texts {@code PREFIX.1}, {@code PREFIX.2} and so on. */
        List<String> numbered(String prefix) {
            return Stream.iterate(1, number -> number + 1)
                    .map(number -> text(prefix + "." + number))
                    .takeWhile(Optional::isPresent)
                    .map(Optional::get)
                    .toList();
        }

        /** Returns the comma-separated values of a text. */
        Stream<String> values(String key) {
            return text(key).stream()
                    .flatMap(text -> Stream.of(text.split("[,，]")))
                    .map(String::strip)
                    .filter(value -> !value.isEmpty());
        }
    }

    private final LoadingCache<Locale, List<Listing>> listings;

    /** The index of one set of process versions. */
    private final LoadingCache<List<String>, TextIndex> indexes;

    private final LoadingCache<String, PublicCaseService.Guide> guides;
    private final FigureCache<Map<String, PublishedTotals>> performance;

    ServiceDirectory(Engine engine, ModelTextCache texts) {
        listings = Caffeine.newBuilder()
                .expireAfterWrite(Duration.ofSeconds(1))
                .build(locale -> engine.models().services().stream()
                        .map(service -> new Listing(
                                service,
                                ModelTextCache.localize(service.titles(), locale),
                                ModelTextCache.localize(service.summaries(), locale),
                                texts.get(service.definitionId(), locale)))
                        .sorted(Comparator.comparing(Listing::title, Collator.getInstance(locale)))
                        .toList());
        indexes = Caffeine.newBuilder().maximumSize(1).build(versions -> createIndex(engine, texts));
        guides = Caffeine.newBuilder()
                .maximumSize(MAX_GUIDES)
                .build(id -> engine.service(PublicCaseService.class).guide(id));
        performance = new FigureCache<>(
                () -> engine.service(PublicCaseService.class).publishedTotals(PublicCaseService.SERVICE_TIMES));
    }

    /** Returns the services that accept applications, by title. */
    List<Listing> list(Locale locale) {
        return listings.get(locale);
    }

    Optional<Listing> find(String key, Locale locale) {
        return list(locale).stream()
                .filter(listing -> listing.service().key().equals(key))
                .findFirst();
    }

    /** Returns the services that match a phrase in either language, best first. */
    List<Listing> search(String phrase, Locale locale) {
        List<String> versions = list(locale).stream()
                .map(listing -> listing.service().definitionId())
                .sorted()
                .toList();
        return indexes.get(versions).findBest(phrase, MAX_RESULTS).stream()
                .flatMap(key -> find(key, locale).stream())
                .toList();
    }

    private static TextIndex createIndex(Engine engine, ModelTextCache texts) {
        TextIndex index = new TextIndex();
        for (ModelService.Service service : engine.models().services()) {
            Function<Set<String>, String> inBothLanguages =
                    keys -> Stream.of(MessageBundles.CHINESE, MessageBundles.ENGLISH)
                            .flatMap(locale -> texts.get(service.definitionId(), locale).entrySet().stream())
                            .filter(text -> keys.contains(text.getKey()))
                            .map(Map.Entry::getValue)
                            .collect(Collectors.joining(", "));
            index.put(
                    service.key(),
                    String.join(", ", service.titles().values()) + ", " + inBothLanguages.apply(Set.of("keywords")),
                    inBothLanguages.apply(Set.of("summary", "topics", "lifeEvents")));
        }
        return index;
    }

    /** Returns the services for the public that have the most cases, and after them the featured ones. */
    List<Listing> listMostUsed(Locale locale, int limit) {
        return list(locale).stream()
                .filter(listing -> !listing.placement().isForGovernmentOnly())
                .filter(listing -> listing.placement().featured() || countRecentCases(listing) > 0)
                .sorted(Comparator.comparingLong(this::countRecentCases).reversed())
                .limit(limit)
                .toList();
    }

    /** Returns the published lower bound, so that the order of a list reveals no more than the totals do. */
    long countRecentCases(Listing listing) {
        return performance(listing).map(totals -> totals.atLeast("cases")).orElse(0L);
    }

    PublicCaseService.Guide guide(Listing listing) {
        return guides.get(listing.service().definitionId());
    }

    /** Returns empty if no service times have been published, or a shard is unavailable. */
    Optional<PublishedTotals> performance(Listing listing) {
        return performance.get().map(all -> all.get(listing.service().key()));
    }

    /** Returns a time within which half of the cases ended: the longest median of any shard. */
    static Duration median(PublishedTotals times) {
        return Duration.ofHours(times.parts().stream()
                .mapToLong(part -> part.figures().get("medianHours"))
                .max()
                .orElseThrow());
    }
}
