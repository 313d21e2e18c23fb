/** What a node checks before it signs a record that another organisation's node has made of its user's command. */
package org.chancery.engine.signing;
