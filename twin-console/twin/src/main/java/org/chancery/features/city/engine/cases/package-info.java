/** City cases, which the office opens on its own initiative and whose external tasks the twin executes. */
package org.chancery.features.city.engine.cases;
