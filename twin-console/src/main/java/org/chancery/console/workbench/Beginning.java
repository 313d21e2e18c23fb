package org.chancery.console.workbench;

import org.chancery.engine.ModelFiles;

/** The files with which a new service begins. */
@FunctionalInterface
public interface Beginning {

    /** @param key and {@code office}: 2 to 20 small letters and digits, the first a letter */
    ModelFiles files(String key, String title, String office);
}
