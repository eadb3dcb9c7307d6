package io.kodama.feature.slack.chat;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.slack.api.SlackChannels;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.feature.slack.api.SlackTimestamps;
import io.kodama.feature.slack.messages.SlackMessageJson;
import io.kodama.feature.slack.messages.SlackMessageService;
import io.kodama.model.Message;

/** The services and argument lookups that the methods of this package share. */
public record ChatContext(CoreServices core, ApiContext api, SlackChannels channels) {

  /** The message that a call refers to, and the bot's membership of its room. */
  record Target(Membership member, Message message) {
    String channel() {
      return SlackIds.channel(member.room());
    }
  }

  SlackMessageService messages() {
    return new SlackMessageService(core, api);
  }

  SlackTimestamps timestamps() {
    return new SlackTimestamps(core.stores());
  }

  String baseUrl(SlackRequest request) {
    return api.urls().baseUrl(request.http());
  }

  SlackMessageJson json(SlackRequest request) {
    return new SlackMessageJson(core.stores(), baseUrl(request), request.viewer());
  }

  Membership requireMember(SlackRequest request) {
    return channels.requireMember(request, request.requiredText("channel"));
  }

  /**
   * Like {@link #requireTarget}, but also finds the bot's own messages in a channel that it has not
   * joined.
   */
  Target requireTargetAsAuthor(SlackRequest request, String tsArgument) {
    String ts = request.requiredText(tsArgument);
    Membership member = channels.requireAuthor(request, request.requiredText("channel"));
    Message message = timestamps().require(member.room(), ts, "message_not_found");
    if (member.outsider() && !message.userId().equals(member.userId())) {
      throw new SlackException("message_not_found");
    }
    return new Target(member, message);
  }

  Target requireTarget(SlackRequest request, String tsArgument) {
    String ts = request.requiredText(tsArgument);
    Membership member = requireMember(request);
    return new Target(member, timestamps().require(member.room(), ts, "message_not_found"));
  }
}
