package org.chancery.console.editor;

import java.util.List;
import org.chancery.engine.api.model.TemplateDescriptor;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Describes task templates in the JSON format of Camunda's element templates, with message keys as labels. */
record ElementTemplateWriter(List<TemplateDescriptor> installed) {

    /** Appends the installed templates with their required properties. */
    ArrayNode addTemplates(ArrayNode templates) {
        for (TemplateDescriptor template : installed) {
            ObjectNode json = templates
                    .addObject()
                    .put("id", "org.chancery." + template.name())
                    .put("version", 1)
                    .put("name", "template." + template.name())
                    .put("entriesVisible", true);
            json.putArray("appliesTo").add("bpmn:Task");
            json.putObject("elementType")
                    .put(
                            "value",
                            template.shape() == TemplateDescriptor.Shape.SEND_TASK
                                    ? "bpmn:SendTask"
                                    : "bpmn:ServiceTask");
            ArrayNode fields = json.putArray("properties");
            addField(fields, "Hidden", "property", "camunda:type");
            addField(fields, "Hidden", "property", "camunda:topic");
            addField(fields, "Hidden", "property", "camunda:delegateExpression").put("value", call(template));
            template.properties().stream()
                    .filter(TemplateDescriptor.Property::required)
                    .forEach(property -> {
                        String type = property.choices().isEmpty() || isSuggested(property) ? "String" : "Dropdown";
                        withChoices(addField(fields, type, "camunda:property", property.name()), property)
                                .put("label", "property." + property.name())
                                .putObject("constraints")
                                .put("notEmpty", true);
                    });
        }
        return templates;
    }

    /** Appends all their properties, which the panel also offers on tasks that were written in another tool. */
    ArrayNode addProperties(ArrayNode properties) {
        for (TemplateDescriptor template : installed) {
            for (TemplateDescriptor.Property property : template.properties()) {
                ObjectNode json = withChoices(properties.addObject(), property).put("name", property.name());
                json.putArray("on").add("bpmn:Task").add("bpmn:ThrowEvent");
                json.putObject("when").put("camunda:delegateExpression", call(template));
            }
        }
        return properties;
    }

    private static ObjectNode addField(ArrayNode fields, String type, String binding, String name) {
        ObjectNode field = fields.addObject().put("type", type);
        field.putObject("binding").put("type", binding).put("name", name);
        return field;
    }

    private static ObjectNode withChoices(ObjectNode json, TemplateDescriptor.Property property) {
        return property.choices().isEmpty()
                ? json
                : json.put(isSuggested(property) ? "suggestions" : "choices", property.choices());
    }

    private static boolean isSuggested(TemplateDescriptor.Property property) {
        return property.choices().startsWith(".");
    }

    private static String call(TemplateDescriptor template) {
        return "${" + template.name() + "}";
    }
}
