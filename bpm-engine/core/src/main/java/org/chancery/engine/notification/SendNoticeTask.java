package org.chancery.engine.notification;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.scripting.OfficeZone;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.engine.template.SetStatusTask;

/**
 * Sends the applicant a notice in the service's own words. {@code {name}} stands for a variable, and {@code
 * {name.amount}} for one that is money. Notices are stored and
 * mailed unencrypted, so they cannot contain personal fields.
 *
 * @param texts the text by language tag
 * @param letterFields the keys of the fields that a letter prints; empty if the notice comes without one
 */
public record SendNoticeTask(Map<String, String> texts, List<String> letterFields) implements TemplateTask {

    private static final String TEXT = "(?s).{1,1000}";
    private static final int MAX_VALUE_LENGTH = 100;
    private static final int MAX_PLACEHOLDERS = 10;
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}]*?)(\\.amount)?}");
    private static final DateTimeFormatter MINUTES = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    private static final Property CHINESE = Property.required("noticeZh", TEXT);
    private static final Property ENGLISH = Property.required("noticeEn", TEXT);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "sendNotice",
            TemplateDescriptor.Shape.SEND_TASK,
            List.of(CHINESE, ENGLISH, SetStatusTask.LETTER_FIELDS),
            task -> new SendNoticeTask(
                    Map.of("zh-CN", parseText(task, CHINESE), "en", parseText(task, ENGLISH)),
                    SetStatusTask.parseLetterFields(task)));

    private static String parseText(TemplateProperties task, Property property) {
        List<String> names = placeholders(task.get(property)).toList();
        task.require(
                property,
                names.size() <= MAX_PLACEHOLDERS
                        && !names.contains("applicant")
                        && names.stream().allMatch(name -> name.matches(TemplateProperties.VARIABLE)));
        return task.get(property);
    }

    private static Stream<String> placeholders(String text) {
        return PLACEHOLDER.matcher(text).results().map(found -> found.group(1));
    }

    @Override
    public Set<String> inputs() {
        return texts.values().stream().flatMap(SendNoticeTask::placeholders).collect(Collectors.toSet());
    }

    @Override
    public void run(Context context) {
        Map<String, String> filled = new HashMap<>(texts);
        filled.replaceAll((language, text) -> fill(text, context::variable));
        new NoticeListener(context.caseNumber(), filled, context.now()).register();
    }

    private static String fill(String text, Function<String, Optional<Object>> variables) {
        return PLACEHOLDER.matcher(text).replaceAll(found -> {
            Object variable = variables.apply(found.group(1)).orElse(null);
            String value = found.group(2) != null && variable instanceof Number number
                    ? String.format(Locale.ROOT, "%,.2f", new BigDecimal(number.toString()))
                    : format(variable).replaceAll("\\p{Cc}", " ");
            boolean fits = value.codePointCount(0, value.length()) <= MAX_VALUE_LENGTH;
            return Matcher.quoteReplacement(
                    fits ? value : value.substring(0, value.offsetByCodePoints(0, MAX_VALUE_LENGTH - 1)) + "…");
        });
    }

    private static String format(Object value) {
        return switch (value) {
            case null -> "–";
            case PersonalValue.Encrypted withheld -> "–";
            case Instant time -> MINUTES.format(time.atZone(OfficeZone.current()));
            case OffsetDateTime time -> format(time.toInstant());
            case LocalDateTime time -> MINUTES.format(time);
            case BigDecimal number -> number.toPlainString();
            case List<?> items -> items.stream().map(SendNoticeTask::format).collect(Collectors.joining(", "));
            default -> value.toString();
        };
    }
}
