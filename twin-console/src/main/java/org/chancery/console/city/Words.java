package org.chancery.console.city;

import java.text.NumberFormat;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.console.access.People;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.twin.Terms;

/** Formats city data in the user's language. Codes without a translation, such as third-party ones, are shown as is. */
record Words(Texts texts, OfficeTime time, People people, ModelTexts models, Locale locale) {

    /** Returns the language tag under which entity names are stored. */
    static String tag(Locale locale) {
        return locale.getLanguage().equals("en") ? "en" : "zh-CN";
    }

    String t(String key, Object... parameters) {
        return texts.getTranslation(key, locale, parameters);
    }

    /** @param kind the message key prefix, including the dot */
    String code(String kind, Object code) {
        return texts.find(kind + code, locale).orElse(String.valueOf(code));
    }

    String name(Spot spot) {
        return spot.entity().name(tag(locale));
    }

    String name(Survey survey, String id) {
        return survey.spot(id).map(this::name).orElse(id.substring(id.lastIndexOf(':') + 1));
    }

    String type(String type) {
        return code("city.type.", type);
    }

    String attribute(String attribute) {
        return code("city.attribute.", attribute);
    }

    String unit(String attribute) {
        return texts.find("city.unit." + attribute, locale).orElse("");
    }

    String value(String attribute, Object value) {
        return switch (value) {
            case Number degrees
            when attribute.equals(Terms.LONGITUDE) || attribute.equals(Terms.LATITUDE) ->
                String.format(Locale.ROOT, "%.5f°", degrees.doubleValue());
            case Number number -> (number(number.doubleValue()) + "\u00a0" + unit(attribute)).replaceAll("\u00a0$", "");
            default -> code("city.value.", value);
        };
    }

    String amount(Spot.Amount amount) {
        return attribute(amount.attribute()) + " " + value(amount.attribute(), amount.value());
    }

    String number(double value) {
        NumberFormat format = NumberFormat.getNumberInstance(locale);
        format.setMaximumFractionDigits(Math.abs(value) < 1 ? 3 : Math.abs(value) < 100 ? 1 : 0);
        return format.format(value);
    }

    String grade(Layer layer, Grade grade) {
        return texts.find("city.grade." + layer.key() + "." + grade.key(), locale)
                .orElseGet(() -> code("city.grade.", grade.key()));
    }

    String rule(Alert alert) {
        return code("alert.rule.", alert.rule());
    }

    String service(CityCase open) {
        return models.of(open.definitionId(), locale).getOrDefault("title", open.service());
    }

    /** Returns the case's current steps, as named in its model. */
    String steps(CityCase open) {
        return open.tokens().stream()
                .flatMap(token -> models.named(open.definitionId(), token, locale).stream())
                .distinct()
                .collect(Collectors.joining(" · "));
    }

    String person(String id) {
        return people.name(id, locale).orElseGet(() -> t(people.unnamed(id)));
    }

    /** Formats a time, adding the date only if it differs from the displayed day. */
    String clock(Instant at, Instant shown) {
        return time.date(at).equals(time.date(shown))
                ? DateTimeFormatter.ofPattern("HH:mm:ss").format(at.atZone(time.zone()))
                : time.second(at, locale);
    }

    /** Formats a time without seconds, adding the date only if it differs from the displayed day. */
    String minute(Instant at, Instant shown) {
        return time.date(at).equals(time.date(shown)) ? time.hour(at) : time.minute(at, locale);
    }

    String second(Instant at) {
        return time.second(at, locale);
    }

    /** Returns the settings that client scripts need to format times and numbers. */
    Map<String, Object> forScripts() {
        String zone = time.zone().getId();
        return Map.of("language", tag(locale), "zone", zone.equals("Z") ? "UTC" : zone);
    }
}
