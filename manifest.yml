display_information:
  name: Moveout
  description: Migrate OceanBase clusters between OCPs, with approvals and progress updates in Slack.
  background_color: "#1f3a5f"
features:
  app_home:
    home_tab_enabled: true
    messages_tab_enabled: true
    messages_tab_read_only_enabled: true
  bot_user:
    display_name: Moveout
    always_online: true
  slash_commands:
    - command: /moveout
      description: Migrate an OceanBase cluster to another OCP
      usage_hint: "[cluster | list | status | history | doctor | help]"
      should_escape: false
oauth_config:
  scopes:
    bot:
      - chat:write
      - commands
      - users:read
      - usergroups:read
      - channels:read
      - groups:read
      - im:write
      - files:write
settings:
  event_subscriptions:
    bot_events:
      - app_home_opened
  interactivity:
    is_enabled: true
  org_deploy_enabled: false
  socket_mode_enabled: true
  token_rotation_enabled: false
