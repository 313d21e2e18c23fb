package org.chancery.features.city.console.dashboard;

import java.text.NumberFormat;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.PlanCommand;

/** Formats city data in the user's language. Codes without a translation, such as third-party ones, are shown as is. */
record CityFormatter(
        MessageBundles texts,
        DateTimeFormats time,
        DisplayNameResolver people,
        ModelTextCache models,
        Supplier<CityDomains> domains,
        Locale locale) {

    /** Returns the language tag under which entity names are stored. */
    static String languageTag(Locale locale) {
        return locale.getLanguage().equals("en") ? "en" : "zh-CN";
    }

    String t(String key, Object... parameters) {
        return texts.getTranslation(key, locale, parameters);
    }

    /** @param prefix the message key prefix, including the dot */
    String label(String prefix, Object code) {
        return find(prefix + code).orElse(String.valueOf(code));
    }

    private Optional<String> find(String key) {
        return texts.find(key, locale).or(() -> domains.get().findText(key, locale));
    }

    String text(CityDomain.Text text) {
        return text.in(languageTag(locale));
    }

    /** Formats a figure or a pin, on which decimals matter only for small values. */
    String rounded(double value) {
        return number(Math.abs(value) < 10 ? value : Math.round(value));
    }

    String name(MapFeature feature) {
        return feature.entity().name(languageTag(locale));
    }

    String name(CityMapSnapshot snapshot, String id) {
        return snapshot.feature(id).map(this::name).orElse(id.substring(id.lastIndexOf(':') + 1));
    }

    String type(String type) {
        return label("city.type.", type);
    }

    String attribute(String attribute) {
        return label("city.attribute.", attribute);
    }

    String unit(String attribute) {
        return find("city.unit." + attribute).orElse("");
    }

    String value(String attribute, Object value) {
        return switch (value) {
            case Number degrees
            when attribute.equals(CityVocabulary.LONGITUDE) || attribute.equals(CityVocabulary.LATITUDE) ->
                String.format(Locale.ROOT, "%.5f°", degrees.doubleValue());
            case Number number -> (number(number.doubleValue()) + "\u00a0" + unit(attribute)).replaceAll("\u00a0$", "");
            default ->
                PlanCommand.parse(String.valueOf(value))
                        .map(command -> t("city.value.plan", command.plan(), time.dateTime(command.until(), locale)))
                        .or(() -> find("city.value." + attribute + "." + value))
                        .orElseGet(() -> label("city.value.", value));
        };
    }

    String metric(MapFeature.Metric metric) {
        return attribute(metric.attribute()) + " " + value(metric.attribute(), metric.value());
    }

    String number(double value) {
        NumberFormat format = NumberFormat.getNumberInstance(locale);
        format.setMaximumFractionDigits(Math.abs(value) < 1 ? 3 : Math.abs(value) < 100 ? 1 : 0);
        return format.format(value);
    }

    String grade(String layer, ConditionGrade grade) {
        return domains.get()
                .layer(layer)
                .flatMap(declared -> grade == ConditionGrade.PLAIN
                        ? declared.ungraded()
                        : declared.grades().stream().skip(grade.ordinal()).findFirst())
                .map(this::text)
                .orElseGet(() -> label("city.grade.", grade.key()));
    }

    String rule(Alert alert) {
        return label("alert.rule.", alert.rule());
    }

    String service(CityCase cityCase) {
        return models.get(cityCase.definitionId(), locale).getOrDefault("title", cityCase.service());
    }

    /** Returns the case's current steps, as named in its model. */
    String currentSteps(CityCase cityCase) {
        return cityCase.tokens().stream()
                .flatMap(token -> models.findElementName(cityCase.definitionId(), token, locale).stream())
                .distinct()
                .collect(Collectors.joining(" · "));
    }

    String person(String id) {
        return people.name(id, locale).orElseGet(() -> t(people.placeholderKey(id)));
    }

    /** Formats a time, adding the date only if it differs from the displayed day. */
    String shortTime(Instant at, Instant reference) {
        return time.toLocalDate(at).equals(time.toLocalDate(reference))
                ? DateTimeFormatter.ofPattern("HH:mm:ss").format(at.atZone(time.zone()))
                : time.dateTimeWithSeconds(at, locale);
    }

    /** Formats a time without seconds, adding the date only if it differs from the displayed day. */
    String shortMinute(Instant at, Instant reference) {
        return time.toLocalDate(at).equals(time.toLocalDate(reference))
                ? time.timeOfDay(at)
                : time.dateTime(at, locale);
    }

    String dateTime(Instant at) {
        return time.dateTimeWithSeconds(at, locale);
    }

    /** Returns the settings that client scripts need to format times and numbers. */
    Map<String, Object> clientSettings() {
        String zone = time.zone().getId();
        return Map.of("language", languageTag(locale), "zone", zone.equals("Z") ? "UTC" : zone);
    }
}
