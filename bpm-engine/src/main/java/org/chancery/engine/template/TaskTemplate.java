package org.chancery.engine.template;

import java.util.List;
import java.util.function.Function;

/**
 * A kind of step that a service task or send task calls as {@code ${name}} and configures with extension properties.
 * The editor shows it with the texts {@code template.NAME} and {@code template.NAME.hint}.
 *
 * @param factory configures one task; may throw {@link TemplateProperties.InvalidPropertyException}
 */
public record TaskTemplate(
        String name, Shape shape, List<Property> properties, Function<TemplateProperties, TemplateTask> factory) {

    /** The BPMN element that the editor creates. */
    public enum Shape {
        SERVICE_TASK,
        SEND_TASK
    }

    /**
     * An extension property. Its label is the text {@code property.NAME}, and its error {@code model.template.NAME}.
     *
     * @param pattern the regular expression that the whole value must match
     * @param choices the name of the editor's list of values; empty for free text
     */
    public record Property(String name, String pattern, boolean required, String choices) {

        public static Property required(String name, String pattern) {
            return new Property(name, pattern, true, "");
        }

        public static Property optional(String name, String pattern) {
            return new Property(name, pattern, false, "");
        }

        public Property withChoices(String list) {
            return new Property(name, pattern, required, list);
        }
    }

    /** @throws TemplateProperties.InvalidPropertyException for the first missing or invalid property */
    public TemplateTask configure(TemplateProperties values) {
        for (Property property : properties) {
            values.require(
                    property,
                    values.find(property)
                            .map(value -> value.matches(property.pattern()))
                            .orElse(!property.required()));
        }
        return factory.apply(values);
    }
}
