package org.chancery.engine.template;

import java.util.List;
import java.util.function.Function;
import org.chancery.engine.TemplateDescriptor;
import org.chancery.engine.TemplateDescriptor.Property;
import org.chancery.engine.TemplateDescriptor.Shape;

/**
 * A kind of step that a service task or send task calls as {@code ${name}} and configures with extension properties.
 *
 * @param factory configures one task; may throw {@link TemplateProperties.InvalidPropertyException}
 */
public record TaskTemplate(
        String name, Shape shape, List<Property> properties, Function<TemplateProperties, TemplateTask> factory) {

    public TemplateDescriptor descriptor() {
        return new TemplateDescriptor(name, shape, properties);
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
