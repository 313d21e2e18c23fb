/** Views for checking the status of shards and adding them. */
package org.chancery.console.shards;
