package org.chancery.engine.template;

import org.chancery.engine.EngineModule;
import java.util.List;
/** A module that provides task templates. Their texts are in its message bundles. */
public interface TemplateExtension extends EngineModule {

    List<TaskTemplate> taskTemplates();
}
